package dev.detsim.runner.option;

import dev.detsim.runner.common.plugin.Knob;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Knobs that cannot both be meant: a plan that is to be read and overwritten, and knobs that say two things at once, in one place: both as system properties, or both in the environment. What is set in a
 * file or a build for all runs may well be overridden for one.
 */
final class Contradictions {
    private static final String TEXT =
            """
                    %1$s is [%2$s] and %3$s is [%4$s]: expected only one of them, because %3$s does not apply to a single seed. \
                    Remove %3$s to run only this seed, or remove %1$s to run a sweep. An empty value, as in %3$s=, also removes an option""";

    private static final String ONE_FILE =
            "%s and %s are both [%s]: expected two different files, because the %s would be overwritten before it is read";

    private static final String PROOF =
            "%s is [%s] and %s is [%s]: expected only one of them, because verifying a fix chooses its own seeds; remove one";

    private static final String UNITS =
            "%s is [%s] and %s is [%s]: expected only one of them, because only a normal sweep can be split into shards; remove one";

    private static final String RANDOM_SHARDS =
            "%s is [%s] and %s is [%s]: expected a number as the first seed, because each shard would pick its own and their results could"
                    + " not be merged; give all jobs one number, such as that of the CI run";

    private static final String INCOMPLETE =
            "%s is [%s], but %s is not set: expected both the number of shards and a directory for their results, such as"
                    + " detsim.shards=20 and detsim.results=/shared/sweep-1";

    private Contradictions() {
    }

    /** One message each; {@code isHere} tells the names that were set where nothing overrides anything. */
    static Stream<String> of(Knobs knobs, Predicate<String> isHere) {
        return Stream.of(oneFile(knobs, Knob.PLAN, Knob.PLAN_TO, "plan"),
                oneFile(knobs, Knob.PROVE, Knob.REPORT, "report"), proof(knobs), units(knobs),
                randomShards(knobs), twoWays(knobs, isHere))
                .flatMap(messages -> messages);
    }

    private static Stream<String> oneFile(Knobs knobs, Knob read, Knob written, String what) {
        return knobs.setting(read).stream().flatMap(one -> knobs.setting(written).stream()
                .filter(other -> path(other).equals(path(one)))
                .map(other -> ONE_FILE.formatted(one.name(), other.name(), one.text(), what)));
    }

    private static Stream<String> proof(Knobs knobs) {
        return knobs.setting(Knob.PROVE).stream().flatMap(proof -> Stream.of(Knob.SEED, Knob.PLAN, Knob.HUNT)
                .flatMap(other -> knobs.setting(other).stream())
                .map(other -> PROOF.formatted(proof.name(), proof.text(), other.name(), other.text())));
    }

    private static Stream<String> units(Knobs knobs) {
        var others = Stream.of(Knob.SEED, Knob.PLAN, Knob.HUNT, Knob.PROVE);
        return Stream.concat(
                knobs.setting(Knob.SHARDS).stream()
                        .flatMap(units -> others.flatMap(other -> knobs.setting(other).stream())
                                .map(other -> UNITS.formatted(units.name(), units.text(), other.name(), other.text()))),
                Stream.of(needs(knobs, Knob.SHARDS, Knob.RESULTS), needs(knobs, Knob.RESULTS, Knob.SHARDS),
                        needs(knobs, Knob.SHARD, Knob.SHARDS)).flatMap(messages -> messages));
    }

    private static Stream<String> randomShards(Knobs knobs) {
        return knobs.setting(Knob.SHARDS).filter(_ -> knobs.randomBase())
                .flatMap(shards -> knobs.setting(Knob.BASE)
                        .map(base -> RANDOM_SHARDS.formatted(shards.name(), shards.text(), base.name(), base.text())))
                .stream();
    }

    private static Stream<String> needs(Knobs knobs, Knob one, Knob other) {
        return knobs.setting(one).stream().filter(_ -> knobs.text(other).isEmpty())
                .map(setting -> INCOMPLETE.formatted(setting.name(), setting.text(), other.key()));
    }

    private static Path path(Setting file) {
        return Path.of(file.text()).toAbsolutePath().normalize();
    }

    private static Stream<String> twoWays(Knobs knobs, Predicate<String> isHere) {
        return Stream.of(Knob.SEEDS, Knob.BASE).flatMap(other -> pair(knobs, other).stream())
                .filter(pair -> pair.stream().map(Setting::name).allMatch(isHere) && sameKind(pair))
                .map(Contradictions::text);
    }

    private static Optional<List<Setting>> pair(Knobs knobs, Knob other) {
        return knobs.setting(Knob.SEED).flatMap(seed -> knobs.setting(other).map(many -> List.of(seed, many)));
    }

    private static boolean sameKind(List<Setting> pair) {
        return pair.stream().map(setting -> setting.name().equals(setting.knob().key())).distinct().count() == 1;
    }

    private static String text(List<Setting> pair) {
        var seed = pair.getFirst();
        var many = pair.getLast();
        return TEXT.formatted(seed.name(), seed.text(), many.name(), many.text());
    }
}

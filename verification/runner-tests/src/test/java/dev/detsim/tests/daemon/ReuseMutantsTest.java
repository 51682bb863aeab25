package dev.detsim.tests.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After random edits, a daemon that reuses seeds has the verdicts and the trace hashes of a fresh JVM. The project has many copies of the
 * examples, each in its own package, so that one pair of builds tests many edits.
 */
@Tag("slow")
class ReuseMutantsTest {
    private static final long SEED = Long.getLong("daemon.seed", 1);
    private static final int ROUNDS = Integer.getInteger("daemon.rounds", 4);
    private static final int EDITS_PER_ROUND = 50;
    private static final int COPIES = 7;
    private static final List<String> OF_SUITE = List.of("Journal", "Mailer", "PriceServer", "Reminder", "Stock");
    /** Patterns with their replacements. The last two change no behavior. */
    private static final List<Map.Entry<String, String>> MUTATIONS = List.of(
            Map.entry("(?<![\\w.\"])(\\d{1,3})(?![\\w.\"])", "1 + $1"), Map.entry("return true", "return false"),
            Map.entry(" == ", " != "), Map.entry(" <= ", " < "), Map.entry("synchronized ", ""),
            Map.entry(", DSYNC\\)", ")"),
            Map.entry("(?m)^ +\\w+\\.(close|force|shutdown\\w*|\\w+crementAndGet)\\(\\w*\\);", ""),
            Map.entry("(?m)^    (?=public|private|@Test)", "\n    "), Map.entry("(?m)^}", "    void added() {}\n}"));

    private final Random random = new Random(SEED);

    /** Some tests and their code, and a source of other versions of its files. */
    private record Unit(List<String> tests, Map<String, String> files, Supplier<Map<String, String>> edit) {
    }

    @Test
    void twoHundredEditsGiveTheResultsOfFreshJvms(@TempDir Path directory) throws Exception {
        var units = new ArrayList<Unit>();
        for (int copy = 0; copy < COPIES; copy++) {
            for (String name : OF_SUITE) {
                units.add(copyOf("example-suite", "shop", name, "copy" + units.size()));
            }
            units.add(copyOf("example", "tickets", "TicketServer", "copy" + units.size()));
        }
        Stream.of(LateInput.values()).map(ReuseMutantsTest::unitOf).forEach(units::add);
        String[] arguments = Stream.concat(
                Stream.of("-Ddetsim.all=true", "-Ddetsim.explain=0", "-Ddetsim.seeds=" + LateInput.SEEDS,
                        "-Ddev.detsim.launch.added=agent"),
                units.stream().flatMap(unit -> unit.tests.stream())).toArray(String[]::new);
        try (var project = new ShopProject(directory)) {
            project.addAll(merged(units.stream().map(Unit::files)));
            project.build(arguments);
            for (int round = 0; round < ROUNDS; round++) {
                Collections.shuffle(units, random);
                project.addAll(merged(units.stream().limit(EDITS_PER_ROUND).map(unit -> unit.edit.get())));

                var build = project.build(arguments);

                assertThat(build.results()).as("seed %d, round %d", SEED, round)
                        .containsExactlyInAnyOrderElementsOf(project.buildInCi(arguments).results());
                assertThat(build.output()).contains("running in the daemon", " seeds reused", " FAILED");
            }
        }
    }

    private static Map<String, String> merged(Stream<Map<String, String>> files) {
        var all = new HashMap<String, String>();
        files.forEach(all::putAll);
        return all;
    }

    private static Unit unitOf(LateInput input) {
        String name = input.name().toLowerCase(Locale.ROOT);
        var versions = Stream.iterate(2, version -> 3 - version).iterator();
        return new Unit(List.of(name + ".OneTest"), input.files("shop." + name, 1),
                () -> input.files("shop." + name, versions.next()));
    }

    /** Each edit undoes the one before. Three of four are in the main code. */
    private Unit copyOf(String example, String original, String type, String name) {
        var files = new HashMap<String, String>();
        for (String file : List.of("main/java/com/example/%s/%s.java", "test/java/com/example/%s/%sTest.java")) {
            var path = Path.of(example, "src", file.formatted(original, type));
            files.put("shop/" + name + "/" + path.getFileName(), Repository.text(path.toString())
                    .replace("com.example." + original, "shop." + name).replaceAll("/\\*\\*.*\\*/| // .*", ""));
        }
        return new Unit(List.of(name + "." + type + "Test"), files, () -> {
            var edited = new HashMap<>(files);
            edited.computeIfPresent("shop/%s/%s%s.java".formatted(name, type, random.nextInt(4) == 0 ? "Test" : ""),
                    (_, source) -> mutated(source));
            return edited;
        });
    }

    private String mutated(String source) {
        var mutants = new ArrayList<String>();
        for (var mutation : MUTATIONS) {
            var places = Pattern.compile(mutation.getKey()).matcher(source).results().toList();
            if (!places.isEmpty()) {
                MatchResult place = places.get(random.nextInt(places.size()));
                mutants.add(source.substring(0, place.start()) + mutation.getValue().replace("$1", place.group())
                        + source.substring(place.end()));
            }
        }
        return mutants.get(random.nextInt(mutants.size()));
    }
}

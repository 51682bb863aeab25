package dev.detsim.runner.option;

import dev.detsim.core.trace.Durations;
import dev.detsim.runner.common.plugin.Knob;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The knobs of one run of the engine.
 *
 * @param settings what was set from outside, in the order of {@link Knob}
 * @param warnings a warning for each option that has different values under two spellings
 * @param nameErrors an error for each misspelled or misplaced name
 */
public record Knobs(List<Setting> settings, List<String> warnings, List<String> nameErrors) {
    static final String RANDOM = "random";
    static final String OFF = "off";

    /** Reads all knobs; {@link #mistakes} says which cannot be used. */
    public static Knobs read(KnobSource source) {
        return new Knobs(Arrays.stream(Knob.values()).flatMap(knob -> source.setting(knob).stream()).toList(),
                DoubleNames.warnings(source), source.nameErrors());
    }

    /** One message for each value that is not of its knob's form, and for each error in a name. */
    public List<String> mistakes() {
        return Stream.concat(settings.stream().filter(setting -> !setting.isAcceptable()).map(Setting::mistake),
                nameErrors.stream()).toList();
    }

    /** Returns one message for each invalid value and each contradiction. The options can be parsed if there is none. */
    public List<String> errors(Predicate<String> isSetOutside) {
        return Stream.concat(mistakes().stream(), contradictions(isSetOutside).stream()).toList();
    }

    /** What must be set again so that a single seed runs as it did. */
    public List<Setting> replayed() {
        return settings.stream().filter(setting -> setting.knob().replayed()).toList();
    }

    /** One message for each pair of values that contradict each other where {@code isHere} says that they were set. */
    public List<String> contradictions(Predicate<String> isHere) {
        return Contradictions.of(this, isHere).toList();
    }

    /** The text of a knob that was set. */
    public Optional<String> text(Knob knob) {
        return setting(knob).map(Setting::text);
    }

    Optional<Setting> setting(Knob knob) {
        return settings.stream().filter(setting -> setting.knob() == knob).findFirst();
    }

    /** Whether a flag is set. */
    public boolean isOn(Knob flag) {
        return text(flag).filter("true"::equals).isPresent();
    }

    /** Whether ordinary tests run in worlds, too. */
    public boolean isForOrdinaryTests() {
        return text(Knob.ALL).isPresent() || text(Knob.HUNT).isPresent()
                || text(Knob.ENUMERATE).flatMap(Searches::parse).filter(Searches::errorHandling).isPresent();
    }

    /** A whole number. */
    public OptionalLong number(Knob knob) {
        return text(knob).stream().mapToLong(Long::parseLong).findFirst();
    }

    /** How many of something. */
    public OptionalInt count(Knob knob) {
        return text(knob).stream().mapToInt(Integer::parseInt).findFirst();
    }

    /** A duration; zero if it was switched off. */
    public Optional<Duration> duration(Knob knob) {
        return text(knob).map(text -> Durations.parse(text).orElse(Duration.ZERO));
    }

    /** A share of all; empty if it was switched off. */
    public OptionalDouble share(Knob knob) {
        return text(knob).stream().filter(text -> !text.equals(OFF)).mapToDouble(Form::share).findFirst();
    }

    /** What was set, for people. */
    public String spoken() {
        return settings.isEmpty() ? "all default"
                : settings.stream().map(Setting::toString).collect(Collectors.joining(" "));
    }

    /** Whether the base of the seeds is to be drawn. */
    public boolean randomBase() {
        return text(Knob.BASE).filter(RANDOM::equals).isPresent();
    }

    /** These knobs with the base that was drawn. */
    public Knobs withBase(long base) {
        return with(Knob.BASE, Long.toString(base));
    }

    /** These knobs with another value of one. */
    public Knobs with(Knob knob, String text) {
        var others = settings.stream().filter(setting -> setting.knob() != knob);
        return new Knobs(Stream.concat(others, Stream.of(new Setting(knob, text, knob.key())))
                .sorted(Comparator.comparing(Setting::knob)).toList(), warnings, nameErrors);
    }

    /** Returns a copy in which an option is not set. */
    Knobs without(Knob knob) {
        return new Knobs(settings.stream().filter(setting -> setting.knob() != knob).toList(), warnings, nameErrors);
    }
}

package dev.detsim.core.plan;

import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.HandlingOracle;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that shape a run and are not chosen from its seed. An option that is not listed has its default value, unless the
 * plan {@linkplain #inheritsOptions inherits its options}.
 *
 * @param options the options that differ from their defaults
 */
public record PlanSettings(Map<Option, String> options) {
    /** The default options. */
    public static final PlanSettings DEFAULT = new PlanSettings(Map.of());

    private static final String DEPENDENCIES = "dependencies";

    /** An option that changes the course or the verdict of a run. */
    public enum Option {
        /** {@code detsim.races}, if reads may be stale or a data race fails the run. */
        RACES("stale or fail, perhaps with exceptions, such as stale,-com.example.Cache.hits"),
        /** {@code detsim.symptoms}, if a likely bug fails the run. */
        SYMPTOMS("fail, perhaps with exceptions, such as fail,-com.example.Cache.evict"),
        /** {@code detsim.memory}. */
        MEMORY("classes and packages separated by commas"),
        /** {@code detsim.share}. */
        SHARE("classes and packages separated by commas"),
        /** The agent's argument {@code points}. */
        POINTS("off"),
        /** The agent's argument {@code statics}. */
        STATICS("off"),
        /** {@code detsim.strict}. */
        STRICT("true"),
        /** The classes whose {@code assert} statements run. Without this option, the JVM decides. */
        ASSERTIONS("on or off, perhaps with exceptions, such as on,-com.example..."),
        /** {@code detsim.faultRate}. */
        FAULTRATE("a factor from 0.001 to 99, such as 0.25"),
        /** The shrunk input of a jqwik property, as a {@link Sample}. */
        SAMPLE(Sample.EXPECTED),
        /** The assignment of a jqwik property's fixed inputs to seeds, as an {@link InputOrder}. */
        INPUTS(InputOrder.EXPECTED),
        /** All nodes have the default locale and time zone, in place of those that the seed chooses. */
        LOCALE("default"),
        /** The {@link DiskStates} that power failures leave, in place of those that the seed chooses. */
        DISKSTATES(DiskStates.EXPECTED),
        /** The nodes of containers are the targets of faults while a test method runs, as if it had called {@code sim.faults}. Dependencies include stubs. */
        TARGETS("containers or dependencies"),
        /** The test does not end until a node that has crashed before an operation has had time to restart. */
        RESTARTS("awaited"),
        /** Servers accept a connection only once its client writes, as in a test that enables error replies. */
        ACCEPTS("deferred"),
        /** The small scenario that an {@code ObjectWorkload} runs, in place of the one that the seed chooses. */
        SCENARIO("a positive number of at most nine digits"),
        /** Plain tests that run first in the same simulation, from {@code detsim.after} or a flaky-test search. */
        AFTER("test classes or methods, such as com.example.CacheTest#fills,com.example.ClockTest"),
        /** The run belongs to the search of error handling, and has this {@link MainCallError}. */
        ERROR(MainCallError.EXPECTED),
        /** {@code detsim.main}. */
        MAIN(MainNames.EXPECTED),
        /**
         * The hashes of what the test shows without its error: its leaks, closing calls, exceptions, background work,
         * frequent calls and side effects.
         */
        USUAL("hashes of eight hexadecimal digits, separated by commas"),
        /** The side effects of the run are recorded, and compared with these {@link ExpectedEffects}. */
        EFFECTS(ExpectedEffects.EXPECTED),
        /** The oracle whose finding fails a run with an error, and the method in which it is expected. */
        ORACLE("an oracle and a method, such as leak in com.example.Log.open"),
        /** The plan does not record its options, so it takes those that it does not list from the JVM that runs it. */
        OTHERS("inherited");

        private final String expected;

        Option(String expected) {
            this.expected = expected;
        }

        private boolean allows(String value) {
            return switch (this) {
                case RACES -> RaceRules.parse(value).filter(RaceRules::canFailARun).isPresent();
                case SYMPTOMS -> SymptomRules.parse(value).filter(rules -> !rules.inPlan().isEmpty()).isPresent();
                case MEMORY, SHARE -> !value.contains(" ");
                case AFTER -> !value.isBlank();
                case ERROR -> value.equals(MainCallError.NONE) || MainCallError.parse(value).isPresent();
                case MAIN -> MainNames.parse(value).isPresent();
                case EFFECTS -> ExpectedEffects.parse(value).isPresent();
                case USUAL -> Stream.of(value.split(",", -1)).allMatch(hash -> hash.matches("[0-9a-f]{8}"));
                case ORACLE ->
                    value.matches("[a-z]+ in \\S.*") && HandlingOracle.named(value.split(" ", 2)[0]).isPresent();
                case POINTS, STATICS, STRICT, LOCALE, RESTARTS, ACCEPTS, OTHERS -> value.equals(expected);
                case TARGETS -> value.equals("containers") || value.equals(DEPENDENCIES);
                case SCENARIO -> value.matches("[1-9]\\d{0,8}");
                case FAULTRATE -> isFaultRate(value);
                case DISKSTATES -> DiskStates.isValid(value);
                case SAMPLE -> Sample.parse(value).isPresent();
                case INPUTS -> InputOrder.parse(value).isPresent();
                case ASSERTIONS -> value.matches("(on|off)(,[^, ]+)*");
            };
        }

        /** Returns its name in plans. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Keeps the options in the order of their declaration. */
    public PlanSettings {
        options = options.isEmpty() ? Map.of() : Collections.unmodifiableMap(new EnumMap<>(options));
    }

    /** Returns whether the options that are not listed come from the JVM that runs the plan. */
    public boolean inheritsOptions() {
        return options.containsKey(Option.OTHERS);
    }

    /** Returns whether faults can be injected into the connections within the test's node. */
    public boolean targetsStubs() {
        return DEPENDENCIES.equals(options.get(Option.TARGETS));
    }

    /** Returns a copy in which containers and stubs are the targets. */
    public PlanSettings targetingDependencies() {
        return with(Option.TARGETS, DEPENDENCIES);
    }

    /** Returns the factor by which randomly chosen faults are more frequent than the test asks for. */
    public double faultRate() {
        return get(Option.FAULTRATE).map(Double::parseDouble).orElse(1.0);
    }

    /** Returns whether a text is a value for {@link #faultRate}. */
    public static boolean isFaultRate(String text) {
        return text.matches("\\d{1,2}(\\.\\d{1,3})?") && Double.parseDouble(text) > 0;
    }

    /** Returns the value of an option, or empty if it is not listed. */
    public Optional<String> get(Option option) {
        return Optional.ofNullable(options.get(option));
    }

    /** Returns a copy with this value of an option; an empty value changes nothing. */
    public PlanSettings with(Option option, String value) {
        Map<Option, String> more = new EnumMap<>(Option.class);
        more.putAll(options);
        more.put(option, value);
        return value.isEmpty() ? this : new PlanSettings(more);
    }

    /** Returns a copy in which an option has its default value. */
    public PlanSettings without(Option option) {
        Map<Option, String> fewer = new HashMap<>(options);
        fewer.remove(option);
        return new PlanSettings(fewer);
    }

    /** Returns a copy that has also read a line that begins with {@code option}. */
    PlanSettings read(String line) {
        String[] words = line.split(" ", 3);
        Option option = Stream.of(Option.values()).filter(known -> words.length > 1 && known.word().equals(words[1]))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("expected option NAME VALUE, where NAME is "
                        + Stream.of(Option.values()).map(Option::word).collect(Collectors.joining(", "))));
        if (words.length < 3 || !option.allows(words[2])) {
            throw new IllegalArgumentException(
                    "expected option " + option.word() + " with the value " + option.expected);
        }
        return with(option, words[2]);
    }

    /** Returns its lines in a plan. */
    String text() {
        return options.entrySet().stream()
                .map(option -> "option " + option.getKey().word() + " " + option.getValue() + "\n")
                .collect(Collectors.joining());
    }
}

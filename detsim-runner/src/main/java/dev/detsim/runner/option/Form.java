package dev.detsim.runner.option;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Sample;
import dev.detsim.core.plan.StopAt;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.time.StartDate;
import dev.detsim.core.trace.Durations;
import dev.detsim.runner.common.plugin.Knob;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The form of the value of a knob. */
public enum Form {
    /** A seed. */
    SEED("a 64-bit integer", "8402",
            text -> isWithin(text, Long.MIN_VALUE, Long.MAX_VALUE)),
    /** A seed or the word random. */
    BASE("a 64-bit integer or random", "1000000", text -> text.equals(Knobs.RANDOM) || SEED.accepts(text)),
    /** How many of something. */
    COUNT("a positive 32-bit integer", "1000", text -> isWithin(text, 1, Integer.MAX_VALUE)),
    /** How many at most. */
    LIMIT("a positive 32-bit integer or all", "all", text -> text.equals("all") || COUNT.accepts(text)),
    /** A multiplier. */
    FACTOR("a number from 0.001 to 99", "0.25", PlanSettings::isFaultRate),
    /** How many worlds at once: with more of them for a processor, a sweep gets on ever more slowly, or not at all. */
    WORLDS("an integer from 1 to 100 per processor", "2", text -> isWithin(text, 1, mostWorlds())),
    /** How many processes: each takes memory. */
    PROCESSES("an integer from 1 to 64", "2", text -> isWithin(text, 1, 64)),
    /** How many processors. */
    PROCESSORS("an integer from 1 to 9999", "2", text -> isWithin(text, 1, 9_999)),
    /** A share of all, or none. */
    SHARE("all, off, or a fraction such as 0.1 or 10%", "10%",
            text -> text.equals(Knobs.OFF) || share(text) > 0 && share(text) <= 1),
    /** A duration longer than nothing. */
    DURATION(Durations.EXPECTED, "30s", text -> Durations.parse(text).filter(Duration::isPositive).isPresent()),
    /** A duration, or 0 for never. */
    PERIOD(Durations.EXPECTED + ", or 0 for off", "30s",
            text -> text.equals("0") || Durations.parse(text).isPresent()),
    /** When something begins. */
    DATE("now or " + StartDate.EXPECTED, "2028-02-29", text -> text.equals("now") || StartDate.parse(text).isPresent()),
    /** Yes or no. */
    FLAG("true or false", "true", List.of("true", "false")::contains),
    /** Whether a daemon is used. */
    DAEMON("true, false or stop", "stop", List.of("true", "false", "stop")::contains),
    /** How what nodes print is shown. */
    OUTPUT("plain or prefixed", "prefixed", List.of("plain", "prefixed")::contains),
    /** How often delays are injected. */
    DELAYS("none, random or always", "none", List.of("none", "random", "always")::contains),
    /** What a data race does. */
    RACES(RaceRules.EXPECTED, "fail", text -> RaceRules.parse(text).isPresent()),
    /** What a likely bug does. */
    SYMPTOMS(SymptomRules.EXPECTED, "fail", text -> SymptomRules.parse(text).isPresent()),
    /** What an unmet condition does. */
    CONDITIONS("warn or fail", "fail", List.of("warn", "fail")::contains),
    /** The exhaustive searches. */
    SEARCHES(Searches.EXPECTED, "faults", text -> Searches.parse(text).isPresent()),
    /** Further main code. */
    MAIN(MainNames.EXPECTED, "com.example", text -> MainNames.parse(text).isPresent()),
    /** When a run is to wait for a debugger. */
    STOP(StopAt.EXPECTED, "1207", text -> StopAt.parse(text).isPresent()),
    /** Which shard of a sweep. */
    SHARD("a shard number from 0, or merge", "0",
            text -> text.equals("merge") || isWithin(text, 0, Integer.MAX_VALUE)),
    /** An input of a property. */
    SAMPLE(Sample.EXPECTED, "3.0.2", text -> Sample.parse(text).isPresent()),
    /** Any text. */
    TEXT("text", "text", _ -> true);

    private static final Pattern SHARES = Pattern.compile("\\d{1,3}(\\.\\d{1,9})?%?");
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");

    private final String expected;
    private final String example;
    private final Predicate<String> accepted;

    Form(String expected, String example, Predicate<String> accepted) {
        this.expected = expected;
        this.example = example;
        this.accepted = accepted;
    }

    /** Returns the form of an option's value. */
    public static Form of(Knob knob) {
        return switch (knob) {
            case ALL, AFTER, BASELINE, JDK, RESULTS, EVENTS, WATCH, PLAN, PLAN_TO, CORPUS, DISKS_TO, STEPS_TO,
                    OUTPUT_TO, HASHES, REPORT, PROVE, COMMAND, FINGERPRINT ->
                TEXT;
            case HUNT, BUDGET, TIME_LIMIT, WATCHDOG -> DURATION;
            case STRICT, PER_METHOD, ALLOW_UNSIMULATED, SKIP, COUNTERS -> FLAG;
            case SEED -> SEED;
            case SAMPLE -> SAMPLE;
            case SEEDS, SHARDS -> COUNT;
            case BASE -> BASE;
            case DATE -> DATE;
            case PROCESSORS -> PROCESSORS;
            case DELAYS -> DELAYS;
            case FAULT_RATE -> FACTOR;
            case ENUMERATE -> SEARCHES;
            case MAIN -> MAIN;
            case RACES -> RACES;
            case SYMPTOMS -> SYMPTOMS;
            case CONDITIONS -> CONDITIONS;
            case PARALLEL -> WORLDS;
            case FORKS -> PROCESSES;
            case DAEMON -> DAEMON;
            case SHARD -> SHARD;
            case CHECK -> SHARE;
            case EXPLAIN, PROGRESS -> PERIOD;
            case FAILURES -> LIMIT;
            case STOP_AT -> STOP;
            case OUTPUT -> OUTPUT;
        };
    }

    /** What was expected, for messages and documentation. */
    public String expected() {
        return expected;
    }

    /** The same with what it comes to on this machine. */
    String expectedHere() {
        return this == WORLDS ? expected + " (" + mostWorlds() + " on this machine)" : expected;
    }

    private static long mostWorlds() {
        return 100L * Runtime.getRuntime().availableProcessors();
    }

    /** A value that is accepted. */
    public String example() {
        return example;
    }

    /** Whether a text is such a value. */
    public boolean accepts(String text) {
        return accepted.test(text);
    }

    /** What a text means: {@code TRUE} and {@code yes} are {@code true}. Where it may have names, it stays as it is. */
    String meant(String text) {
        if (accepts(text) || !WORD.matcher(text).matches()) {
            return text;
        }
        var word = text.toLowerCase(Locale.ROOT);
        var flag = OptionLookup.isTrue(word) ? "true" : OptionLookup.isFalse(word) ? "false" : word;
        return accepts(word) ? word : accepts(flag) ? flag : text;
    }

    private static boolean isWithin(String text, long least, long most) {
        try {
            var number = Long.parseLong(text);
            return number >= least && number <= most;
        } catch (NumberFormatException notANumber) {
            return false;
        }
    }

    /** A share, written {@code all}, as a part of one such as {@code 0.1}, or as a percentage; 0 if it is none. */
    static double share(String text) {
        if (text.equals("all") || !SHARES.matcher(text).matches()) {
            return text.equals("all") ? 1 : 0;
        }
        return text.endsWith("%") ? Double.parseDouble(text.substring(0, text.length() - 1)) / 100
                : Double.parseDouble(text);
    }
}

package dev.detsim.junit.report;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import dev.detsim.junit.compare.Divergence;
import dev.detsim.junit.reduce.Reduction;
import dev.detsim.junit.sweep.LostSeed;
import dev.detsim.junit.sweep.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failing seed.
 *
 * @param test   the simulation
 * @param first  how it failed in the sweep
 * @param again  how it ended when it was run again, recorded
 * @param others further failing seeds of the sweep
 * @param date   when its world has begun, if that may matter to it
 */
public record Failure(Subject test, RunResult first, Again again, List<RunResult> others,
        Optional<Instant> date) {
    /** One that another date does not change. */
    public Failure(Subject test, RunResult first, Again again, List<RunResult> others) {
        this(test, first, again, others, Optional.empty());
    }

    /**
     * The second run of a failing seed.
     *
     * @param run        how it ended; empty if it could not be run again
     * @param remark     what kept it from being run in a fresh JVM; empty if nothing did
     * @param divergence where it parted from the first run, if that was found
     * @param reductions what it takes to fail like that, as far as that was looked for, by the names of the tests of the subject; under
     *                   {@link #WHOLE} for one that has none
     * @param third      if it took another course, a run in the first one's JVM that did not
     */
    public record Again(Optional<RunResult> run, Optional<String> remark, Optional<Divergence> divergence,
            Map<String, Reduction> reductions, Optional<RunResult> third) {
        /** What is no name of a test. */
        public static final String WHOLE = "";

        /** In a fresh JVM. */
        public static Again inFreshJvm(RunResult run, Optional<Divergence> divergence) {
            return new Again(Optional.of(run), Optional.empty(), divergence, Map.of(), Optional.empty());
        }

        /** In the same JVM as before, since there was no fresh one. */
        public static Again here(RunResult run, String remark) {
            return new Again(Optional.of(run), Optional.of(remark), Optional.empty(), Map.of(), Optional.empty());
        }

        /** The same as one test of the subject saw it. */
        public Again of(String test) {
            return new Again(run.map(result -> result.of(test)), remark, divergence,
                    Optional.ofNullable(reductions.get(test)).map(less -> Map.of(WHOLE, less)).orElse(Map.of()),
                    third.map(result -> result.of(test)));
        }

        /** What the failure takes that is reported. */
        public Optional<Reduction> reduction() {
            return Optional.ofNullable(reductions.get(WHOLE));
        }

        /** Returns a copy with the first difference from the first run. */
        public Again differing(Optional<Divergence> found) {
            return new Again(run, remark, found, reductions, third);
        }

        /** The same, with what it takes to fail like that. */
        public Again taking(Map<String, Reduction> found) {
            return new Again(run, remark, divergence, found, third);
        }

        /** The same, with a run in the first one's JVM that took its course, if there is one. */
        public Again failing(Optional<RunResult> here) {
            return new Again(run, remark, divergence, reductions, here);
        }

        /** Nowhere. */
        public static Again never(String remark) {
            return new Again(Optional.empty(), Optional.of(remark), Optional.empty(), Map.of(), Optional.empty());
        }
    }

    /** A headline is repeated in summaries; what failed is shown below it. */
    private static final int MOST_LETTERS = 300;
    /** The names of our own errors say nothing that their messages do not. */
    private static final Pattern OURS = Pattern.compile("^dev\\.detsim\\.\\w+: ");

    /** What an assertion is about, in brackets before its message. */
    private static final Pattern NAMED = Pattern.compile(": \\[[^]]*]$");

    /** Whether the second run, if there was one, took the same course as the first. */
    boolean isDeterministic() {
        return again.run().map(first::isSameAs).orElse(true);
    }

    /** The run that is described: one that failed as the first did, and was recorded if there is such a one. */
    RunResult shown() {
        return (isDeterministic() ? again.run() : again.third()).orElse(first);
    }

    /** The run with less that fails alike, if there is one. */
    Optional<RunResult> smaller() {
        return again.reduction().filter(less -> isDeterministic() && less.isLess()).map(Reduction::run);
    }

    /** What is told of it: the course of the smaller run, if there is one. */
    Recording told() {
        return smaller().orElseGet(this::shown).recording();
    }

    boolean isLost() {
        return LostSeed.is(first);
    }

    /** Which test failed under which seed and why, in one line. */
    public static String inBrief(Subject test, RunResult result) {
        return "%s: seed %d %s: %s".formatted(test.spoken(), result.seed(), verb(result), headline(result));
    }

    static String verb(RunResult result) {
        return LostSeed.is(result) ? "was lost" : "failed";
    }

    /** What failed, in one line: the first of a message, and those after it as far as they belong to one sentence. */
    static String headline(RunResult result) {
        var lines = lines(reason(result)).toList();
        var length = 1;
        while (length < lines.size() && goesOn(lines.get(length - 1), lines.get(length))) {
            length++;
        }
        return cut(String.join(" ", lines.subList(0, length)));
    }

    /** After a colon or the name of an assertion, and with what was found instead. */
    private static boolean goesOn(String line, String next) {
        return line.endsWith(":") || NAMED.matcher(line).find() || next.startsWith("but ");
    }

    private static String cut(String line) {
        return line.length() <= MOST_LETTERS ? line : line.substring(0, MOST_LETTERS) + " …";
    }

    /**
     * The message and where it comes from; empty if that is no more than the headline. What follows must not be out of sight, and who
     * prints the report prints the exception with it: so a very long message is not whole here.
     */
    Optional<String> detail() {
        var places = shown().failure().map(Frames::places).orElse("");
        var whole = reason(shown()).strip();
        return Optional.of(Plain.beginning(whole) + places)
                .filter(text -> text.lines().count() > 1 || whole.length() > MOST_LETTERS)
                .map(text -> text.indent(2).stripTrailing());
    }

    /** The threads that were left behind, but for one whose stack the message shows already. */
    Optional<String> leftovers() {
        return Optional.of(shown().leftovers().stream().filter(left -> !reason(shown()).contains(left.state()))
                .map(left -> "  %s: %s".formatted(Plain.name(left.thread()), left.state().indent(2).strip()))
                .collect(Collectors.joining("\n"))).filter(Predicate.not(String::isEmpty));
    }

    /** By what a failure is known again, whatever the values: its type, and where the user's code threw it or else its first line. */
    public static String symptom(Throwable thrown) {
        var first = lines(thrown.toString()).findFirst().orElse("");
        return Frames.origin(thrown).map(frame -> first.replaceFirst(":.*", "") + " at " + frame)
                .orElseGet(() -> first.replaceAll("\\d+", "#"));
    }

    /** Where the user's code failed, the innermost frame first. */
    public static List<StackTraceElement> places(Throwable thrown) {
        return Frames.ofProgram(thrown).toList();
    }

    private static Stream<String> lines(String text) {
        return text.lines().map(String::strip).filter(Predicate.not(String::isEmpty));
    }

    private static String reason(RunResult result) {
        var passed = result.tainted() ? "it passed, but left a thread behind that could not be stopped" : "it passed";
        return result.failure().map(thrown -> OURS.matcher(thrown.toString()).replaceFirst("")).orElse(passed);
    }
}

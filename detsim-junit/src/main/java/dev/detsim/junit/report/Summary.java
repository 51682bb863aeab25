package dev.detsim.junit.report;

import dev.detsim.RunResult;
import dev.detsim.junit.sweep.HeapUse;
import dev.detsim.junit.sweep.Seeds;
import dev.detsim.junit.sweep.Spread;
import dev.detsim.junit.sweep.Subject;
import dev.detsim.junit.sweep.SweepResult;
import dev.detsim.junit.sweep.Tally;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that a run, a sweep and a check print at their end. */
public final class Summary {
    private static final String ROW = "  %-28s %15s %15s %15s %18s";

    private static final String BUGGIFY = "buggify ";
    /** How the core names what a test has asked for in vain; the rest of the name says why. */
    private static final String NEVER = "faults that can never strike ";

    private Summary() {
    }

    /** The summary of a sweep of more than one seed, without a line break at its end. */
    public static String of(Subject test, Seeds seeds, SweepResult result) {
        var text = new StringJoiner("\n");
        text.add("detsim: %s: %s".formatted(test.spoken(), outcome(test, seeds, result)));
        text.add(pace(result));
        result.cost().heap().map(Summary::heap).ifPresent(text::add);
        counters(result.tally()).forEach(text::add);
        IneffectiveFaults.forgiven(result.tally()).ifPresent(text::add);
        result.tally().counters().keySet().stream().filter(Summary::isImpossible).map("  "::concat).forEach(text::add);
        neverFired(result.tally()).ifPresent(text::add);
        NeverHeld.line(result.tally()).ifPresent(text::add);
        Novelty.line(result.tally()).ifPresent(text::add);
        GapNotice.lines().forEach(text::add);
        return text.toString();
    }

    private static Stream<String> counters(Tally tally) {
        var rows = tally.counters().entrySet().stream().filter(counter -> !isImpossible(counter.getKey()))
                .map(Summary::row).toList();
        return rows.isEmpty() ? Stream.empty()
                : Stream.concat(Stream.of(ROW.formatted("counter, a seed", "least", "median", "most", "total")),
                        rows.stream());
    }

    private static boolean isImpossible(String counter) {
        return counter.startsWith(NEVER);
    }

    private static String outcome(Subject test, Seeds seeds, SweepResult result) {
        var ran = Figures.count(result.tally().seeds());
        var wall = Figures.seconds(result.cost().wallNanos());
        var end = result.cancelled() ? "cancelled after" : "ran";
        return "%s %s of %s (%s) in %s, %s%s%s".formatted(end, ran, Figures.count(seeds.count(), "seed"), seeds,
                wall, failed(test, result), aborted(result), lost(result));
    }

    /** A sweep whose seeds all pass may fail for what they have not shown, and does not say "0 failed" before that. */
    private static String failed(Subject test, SweepResult result) {
        var ineffective = IneffectiveFaults.kinds(result.tally());
        var neverHeld = NeverHeld.own(result.tally(), test.type());
        if (result.passed() && !result.cancelled() && !(ineffective.isEmpty() && neverHeld.isEmpty())) {
            return ineffective.isEmpty() ? "FAILED: never true: " + String.join(", ", neverHeld)
                    : "FAILED: injected faults had no effect: " + String.join(", ", ineffective);
        }
        return Figures.count(result.all().failed().size()) + " failed";
    }

    private static String aborted(SweepResult result) {
        var aborted = result.tally().aborted();
        return aborted == 0 ? "" : ", %s ended in a failed assumption".formatted(Figures.count(aborted));
    }

    private static String lost(SweepResult result) {
        var lost = result.all().lost();
        return lost.isEmpty() ? "" : lost.stream().map(seed -> Long.toString(seed.seed()))
                .collect(Collectors.joining(", ", ", lost with its JVM: ", ""));
    }

    private static String pace(SweepResult result) {
        var tally = result.tally();
        return "  %s seeds/s, %s simulated s per CPU s, %s, %s simulated".formatted(
                Figures.perSecond(tally.seeds(), result.cost().wallNanos()),
                Figures.perSecond(tally.nanos() / 1e9, result.cost().cpuNanos()),
                Figures.count(tally.steps(), "step"), Figures.seconds(tally.nanos()));
    }

    private static String heap(HeapUse heap) {
        return "  heap %s after %d seeds, %s at the end".formatted(
                Figures.megabytes(heap.early()), HeapUse.WARM, Figures.megabytes(heap.late()));
    }

    private static String row(Map.Entry<String, Spread> counter) {
        var spread = counter.getValue();
        return String.format(Locale.ROOT, ROW, counter.getKey(), Figures.count(spread.least()),
                Figures.count(spread.median()), Figures.count(spread.most()), Figures.count(spread.total()));
    }

    /** The places that called {@code Detsim.buggify()} in vain: what they lead to was not tested. */
    private static Optional<String> neverFired(Tally tally) {
        var places = tally.counters().entrySet().stream()
                .filter(counter -> counter.getKey().startsWith(BUGGIFY) && counter.getValue().total() == 0)
                .map(counter -> counter.getKey().substring(BUGGIFY.length())).toList();
        return places.isEmpty() ? Optional.empty()
                : Optional.of("  buggify never fired at " + String.join(", ", places));
    }

    /** The summary of a single run, without a line break at its end. */
    public static String ofSeed(RunResult result) {
        return Stream.concat(Stream.of(lineOfSeed(result)), GapNotice.lines().stream())
                .collect(Collectors.joining("\n"));
    }

    /** The line of a single run: seed, outcome, steps, virtual time and hash, whether it passed or failed. */
    static String lineOfSeed(RunResult result) {
        var outcome = result.passed() ? "passed" : "failed";
        return "detsim: seed %d %s: %s, %s simulated, hash %s".formatted(result.seed(), outcome,
                Figures.count(result.steps(), "step"), Figures.seconds(result.nanos()), Figures.hash(result.hash()));
    }

    /** The line of a check: how many seeds were run again in how many JVMs, and whether they were the same runs. */
    public static String ofCheck(String test, SweepResult result, int seeds, int jvms) {
        var wall = result.cost().wallNanos();
        return "detsim: %s: ran %s of %s again in %s, last first: %s in %s, %s a seed".formatted(test,
                Figures.count(result.tally().seeds()), Figures.count(seeds, "seed"),
                Figures.count(jvms, "other JVM"), comparison(result), Figures.seconds(wall),
                Figures.seconds(wall / Math.max(1, result.tally().seeds())));
    }

    private static String comparison(SweepResult result) {
        var different = result.all().failed().size();
        return different == 0 ? "the same runs" : "%s NOT the same".formatted(Figures.count(different));
    }
}

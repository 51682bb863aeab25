package dev.detsim.runner.search;

import dev.detsim.core.run.SharedStatics;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.GapNotice;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.HeapUse;
import dev.detsim.runner.run.SweepResult;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that a run, a sweep and a check print at their end. */
public final class Summary {
    private Summary() {
    }

    /**
     * Returns the summary of a sweep of more than one seed, without a final line break: its outcome, its speed, and what it has explored or found, followed by the warnings. With
     * {@code showsCounters}, it also has the heap use and the counter table. Unless it {@code isLast} to run the test, a search may
     * still make a condition true.
     */
    public static String of(Subject test, Seeds seeds, SweepResult result, boolean showsCounters, boolean isLast) {
        var text = new StringJoiner("\n");
        text.add("detsim: %s: %s".formatted(test.spoken(), outcome(test, seeds, result, isLast)));
        text.add(pace(result));
        exploration(result).ifPresent(text::add);
        if (result.passed()) {
            Omissions.lines(result.tally()).map("  "::concat).forEach(text::add);
            MetConditions.line(result.tally()).ifPresent(text::add);
        }
        FailureGroup.table(test, result.all().failed()).forEach(text::add);
        Novelty.line(result.tally()).ifPresent(text::add);
        if (showsCounters) {
            result.cost().heap().map(Summary::heap).ifPresent(text::add);
            CounterTable.lines(result.tally()).forEach(text::add);
            CounterTable.strategies(result.tally()).forEach(text::add);
        }
        SweepWarnings.lines(result.tally()).forEach(text::add);
        return text.toString();
    }

    /** Returns the summary of a plain class: one line, followed by any failures and warnings. {@link #jvmWarnings} has those that concern all classes. */
    public static String ofClass(Subject test, Seeds seeds, SweepResult result, FirstSeeds first, boolean isLast) {
        var text = new StringJoiner("\n");
        text.add("detsim: %s: %s".formatted(test.spoken(),
                first.areAllAlike() && result.tally().seeds() < seeds.count() && result.passed()
                        && result.earlyStop().equals(Optional.of(StopReason.COMPLETE))
                                ? "complete after seed %d, which decided nothing in its run".formatted(seeds.at(0))
                                : outcome(test, seeds, result, isLast)));
        FailureGroup.table(test, result.all().failed()).forEach(text::add);
        SweepWarnings.ofSweep(result.tally()).forEach(text::add);
        return text.toString();
    }

    /** Returns the warnings about the classes that this JVM and its forks have loaded so far. */
    public static Stream<String> jvmWarnings() {
        return Stream.concat(GapNotice.lines().stream(), earlyClasses().stream());
    }

    /** Returns the warning about the classes that the agent could not isolate. */
    public static Optional<String> earlyClasses() {
        return Optional.of(SharedStatics.loadedTooEarly()).filter(early -> !early.isEmpty())
                .map(early -> "detsim: " + early.size()
                        + " classes were loaded before the agent started, so all seeds and nodes share their static fields: "
                        + String.join(", ", early)
                        + ". Start the JVM with -javaagent:<path of detsim-agent.jar>, before any other agent");
    }

    /** Returns the statistics of a plain class in one line. */
    public static String statistics(SweepResult result, FirstSeeds first) {
        return Figures.seconds(result.cost().wallNanos()) + ", " + pace(result).strip() + reused(result)
                + first.survey().map(survey -> "; inputs from the seed: " + (survey.inputs().isEmpty() ? "none"
                        : survey.inputs().stream().map(input -> input.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                                .collect(Collectors.joining(", "))))
                        .orElse("")
                + (first.origin() == FirstSeeds.Origin.ALONE ? "" : "; shared a world with other classes");
    }

    private static String outcome(Subject test, Seeds seeds, SweepResult result, boolean isLast) {
        var ran = Figures.count(result.tally().seeds());
        var wall = Figures.seconds(result.cost().wallNanos());
        var end = result.cancelled() ? "canceled after" : result.earlyStop().isPresent() ? "stopped after" : "ran";
        var count = seeds.count() == Integer.MAX_VALUE
                ? "%s (from seed %d)".formatted(Figures.count(result.tally().seeds(), "seed"), seeds.at(0))
                : "%s of %s (%s)".formatted(ran, Figures.count(seeds.count(), "seed"), seeds);
        return "%s %s in %s, %s%s%s%s".formatted(end, count, wall, failed(test, result, isLast), aborted(result),
                lost(result), reused(result));
    }

    /** A sweep whose seeds all pass may fail for what they have not shown, and does not say "0 failed" before that. */
    private static String failed(Subject test, SweepResult result, boolean isLast) {
        var ineffective = IneffectiveFaults.kinds(result.tally());
        var neverHeld = Stream.concat(NeverHeld.own(result.tally(), test.type()).stream(),
                ThrowingOperations.failing(result.tally()).stream().map(name -> name + " returns")).toList();
        if (isLast && result.passed() && !result.cancelled() && !result.testedNothing()
                && !(ineffective.isEmpty() && neverHeld.isEmpty())) {
            return ineffective.isEmpty() ? "FAILED: never true: " + String.join(", ", neverHeld)
                    : "FAILED: injected faults had no effect: " + String.join(", ", ineffective);
        }
        return Figures.count(result.all().failed().size()) + " failed";
    }

    private static String aborted(SweepResult result) {
        var known = result.tally().known();
        var assumed = result.tally().aborted() - known;
        return (known == 0 ? "" : ", %s had a known failure".formatted(Figures.count(known)))
                + (assumed == 0 ? "" : ", %s ended in a failed assumption".formatted(Figures.count(assumed)));
    }

    private static String reused(SweepResult result) {
        long reused = result.tally().reused();
        return reused == 0 ? "" : ", %s reused from an earlier build".formatted(Figures.count(reused));
    }

    private static String lost(SweepResult result) {
        var lost = result.all().lost();
        return lost.isEmpty() ? "" : lost.stream().map(seed -> Long.toString(seed.seed()))
                .collect(Collectors.joining(", ", ", seeds whose JVM died: ", ""));
    }

    private static String pace(SweepResult result) {
        var tally = result.tally();
        if (tally.reused() > 0) {
            return "  %s, %s of virtual time".formatted(Figures.count(tally.steps(), "step"),
                    Figures.seconds(tally.nanos()));
        }
        return "  %s seeds/s, %s, %s of virtual time (%s s per CPU second)".formatted(
                Figures.perSecond(tally.seeds(), result.cost().wallNanos()),
                Figures.count(tally.steps(), "step"), Figures.seconds(tally.nanos()),
                Figures.perSecond(tally.nanos() / 1e9, result.cost().cpuNanos()));
    }

    private static Optional<String> exploration(SweepResult result) {
        var tally = result.tally();
        return Optional.of("  reached %s in the code, and delayed a thread at %s of them".formatted(
                Figures.count(tally.reachedSites(), "scheduling point"), Figures.count(tally.delayedSites())))
                .filter(_ -> result.passed() && tally.reachedSites() > 0);
    }

    private static String heap(HeapUse heap) {
        return "  heap use: %s after %d seeds, %s at the end".formatted(
                Figures.megabytes(heap.early()), HeapUse.WARM, Figures.megabytes(heap.late()));
    }

    /** Returns the lines and warnings of the summary that say what a sweep has not covered. */
    public static Stream<String> leftOut(SweepResult result) {
        return Stream.concat(Omissions.lines(result.tally()).filter(_ -> result.passed()),
                SweepWarnings.lines(result.tally()).map(line -> line.replace(Plain.WARNING, "")));
    }

    /** Returns the runs' own warnings, for a sweep of one seed, which gets no summary. */
    public static Stream<String> runWarnings(SweepResult result) {
        return SweepWarnings.ofRuns(result.tally());
    }

    /** The line of a check: how many seeds were run again in how many JVMs, and whether they were the same runs. */
    public static String ofCheck(String test, SweepResult result, int seeds, int jvms) {
        var wall = result.cost().wallNanos();
        return "detsim: %s: replayed %s of %s in reverse order in %s: %s (%s, %s per seed)".formatted(test,
                Figures.count(result.tally().seeds()), Figures.count(seeds, "seed"),
                Figures.count(jvms, "forked JVM"), comparison(result), Figures.seconds(wall),
                Figures.seconds(wall / Math.max(1, result.tally().seeds())));
    }

    private static String comparison(SweepResult result) {
        var different = result.all().failed().size();
        return different == 0 ? "no replay diverged" : "%s DIVERGED".formatted(Figures.count(different));
    }
}

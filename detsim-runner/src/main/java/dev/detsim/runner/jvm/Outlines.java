package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Outline;
import dev.detsim.core.trace.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the first difference between two finished runs in their outlines. Unlike {@link Search}, it needs neither to happen again. */
public final class Outlines {
    private Outlines() {
    }

    /**
     * A finished run.
     *
     * @param name   how the report refers to it
     * @param result its result
     */
    public record Run(String name, RunResult result) {
    }

    /** Returns the outline of a run. */
    public static Outline of(RunResult run) {
        return run.recording().folds().outline();
    }

    /** Returns a copy of a result whose outline keeps at most {@code most} events. */
    public static RunResult thinned(RunResult run, int most) {
        return run.withRecording(run.recording().thinned(most));
    }

    /**
     * Returns the first differing event; empty if there is none or a run has no outline. The seed runs once on each of {@code sides}: a
     * run that repeats one of the two up to that event adds its value and stack.
     */
    public static Optional<Divergence> difference(Run one, Run other, List<Side> sides) {
        if (of(one.result).isEmpty() || of(other.result).isEmpty()) {
            return Optional.empty();
        }
        return of(one.result).difference(of(other.result)).map(range -> {
            var reruns = reruns(sides, range.to());
            return new Divergence(range.to(), seen(one, range.to(), reruns), seen(other, range.to(), reruns),
                    range.from());
        });
    }

    private static List<RunResult> reruns(List<Side> sides, long index) {
        var reruns = new ArrayList<RunResult>();
        for (var side : sides) {
            try {
                reruns.add(side.runs().run(Probe.look(index, 1)));
            } catch (Side.Unavailable | RuntimeException unavailable) {
                // The outlines name the event without the details from this side.
            }
        }
        return reruns;
    }

    private static Divergence.Seen seen(Run run, long index, List<RunResult> reruns) {
        var outline = of(run.result);
        Optional<Fold> details = reruns.stream()
                .filter(rerun -> of(rerun).difference(outline).filter(range -> range.from() <= index).isEmpty())
                .flatMap(rerun -> rerun.recording().folds().close().stream()).findFirst();
        return new Divergence.Seen(run.name, details, outline.event(index));
    }
}

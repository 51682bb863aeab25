package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.GapNotice;
import dev.detsim.runner.finding.OverflowNotice;
import dev.detsim.runner.jvm.JitCompiler;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The lines that say why a run may not replay. Only a failure is replayed, so they belong to its report and not to a summary. */
final class ReplayRisks {
    private ReplayRisks() {
    }

    /** Returns one line for each risk of a run; empty if it has none. */
    static Optional<String> of(RunResult run) {
        var loaders = suffixes(run, CounterNames.COMPILER_WARNING).stream().filter(_ -> JitCompiler.optimizes());
        var escapes = Optional.of(suffixes(run, CounterNames.ESCAPES)).filter(reasons -> !reasons.isEmpty())
                .map(reasons -> "Some calls ran outside the simulation, so a replay may diverge: ["
                        + Plain.line(String.join("]; [", reasons)) + "]");
        var wakeups = Optional.of("Real threads woke simulated threads, so a replay may diverge")
                .filter(_ -> run.counters().containsKey(CounterNames.OUTSIDE_WAKEUPS));
        var lines = Stream.concat(Stream.of(OverflowNotice.of(run), escapes, wakeups).flatMap(Optional::stream),
                GapNotice.sentences(loaders.toList()).stream()).toList();
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    private static List<String> suffixes(RunResult run, String prefix) {
        return run.counters().keySet().stream().filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length())).toList();
    }
}

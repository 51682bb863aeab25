package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Omission;
import dev.detsim.runner.common.Plain;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The lines of a report that say that threads were slow compared with the clock, which can make a generous timeout expire. */
final class SpeedUpNotice {
    /** Half of the shortest timeout that a correct program can rely on. */
    private static final long LEAST_MILLIS = 250;

    private SpeedUpNotice() {
    }

    /** Returns the line for a failing run in which nodes were throttled. */
    static Optional<String> ofThrottle(RunResult run) {
        return Optional.of(Omission.FULL_SPEED.subjects(run.counters().keySet())).filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "Throttled: %s, for repeated failed calls, restarts or messages. -Ddetsim.delays=none runs at full speed."
                        .formatted(Plain.line(String.join(", ", nodes))));
    }

    /** Returns the line for a failing run; empty if its clock was hardly sped up. */
    static Optional<String> of(RunResult run) {
        return Optional.ofNullable(run.counters().get(CounterNames.SPED_UP_MILLIS))
                .filter(millis -> millis >= LEAST_MILLIS)
                .map(millis -> ("Clock: sped up by %s, because threads polled or never paused. If their work is finite"
                        + " and a timeout expired, raise the timeout.")
                        .formatted(Durations.text(TimeUnit.MILLISECONDS.toNanos(millis))));
    }
}

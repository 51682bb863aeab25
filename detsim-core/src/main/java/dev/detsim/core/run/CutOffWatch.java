package dev.detsim.core.run;

import dev.detsim.core.plan.CutOff;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells when a run has used up its {@link CutOff} time. The CPU time counts from the first check, so that a short run pays nothing. */
final class CutOffWatch {
    private final Optional<CutOff> time;
    private final long start = System.nanoTime();
    private @Nullable Duration cpuAtStart;
    private boolean hasExpired;

    CutOffWatch(Optional<CutOff> time) {
        this.time = time;
    }

    /** Returns true at the first check after the time is over. */
    boolean expires() {
        if (hasExpired || time.isEmpty()) {
            return false;
        }
        var cpu = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ofNanos(System.nanoTime()));
        cpuAtStart = cpuAtStart == null ? cpu : cpuAtStart;
        hasExpired = cpu.minus(cpuAtStart).compareTo(time.get().cpu()) >= 0
                || Duration.ofNanos(System.nanoTime() - start).compareTo(time.get().real()) >= 0;
        return hasExpired;
    }

    boolean hasExpired() {
        return hasExpired;
    }
}

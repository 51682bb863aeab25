package dev.detsim.core.run;

import dev.detsim.core.plan.CutOff;
import dev.detsim.core.world.diagnostics.Watchdog;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells when a run has used up its {@link CutOff} time. Both times count from the checks of the watchdog, so a short run pays nothing. */
final class CutOffWatch {
    private final Optional<CutOff> time;
    private Duration real = Duration.ZERO;
    private @Nullable Duration cpuAtStart;
    private boolean hasExpired;

    CutOffWatch(Optional<CutOff> time) {
        this.time = time;
    }

    /** Returns true at the first check after the time is over. Call it once in each {@link Watchdog#INTERVAL}. */
    boolean expires() {
        if (hasExpired || time.isEmpty()) {
            return false;
        }
        real = real.plus(Watchdog.INTERVAL);
        var cpu = ProcessHandle.current().info().totalCpuDuration().orElse(real);
        cpuAtStart = cpuAtStart == null ? cpu : cpuAtStart;
        hasExpired = cpu.minus(cpuAtStart).compareTo(time.get().cpu()) >= 0
                || real.compareTo(time.get().real()) >= 0;
        return hasExpired;
    }

    boolean hasExpired() {
        return hasExpired;
    }
}

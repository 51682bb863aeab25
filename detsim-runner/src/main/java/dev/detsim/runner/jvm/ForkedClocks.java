package dev.detsim.runner.jvm;

import dev.detsim.runner.common.RealClocks;
import java.util.OptionalLong;

/**
 * The measurements of a machine on which the worlds run in other JVMs.
 *
 * @param clocks those of this JVM
 * @param forks  the other JVMs
 */
public record ForkedClocks(RealClocks clocks, Forks forks) implements RealClocks {
    @Override
    public long nanos() {
        return clocks.nanos();
    }

    @Override
    public long cpuNanos() {
        return clocks.cpuNanos() + forks.cpuNanos();
    }

    @Override
    public OptionalLong settledHeap() {
        return OptionalLong.empty();
    }
}

package dev.detsim.junit.engine;

import dev.detsim.runner.common.RealClocks;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** A machine whose clock moves by a fixed amount each time it is read. */
final class TestClocks implements RealClocks {
    private final AtomicLong nanos = new AtomicLong();
    private final long tick;

    TestClocks(long tick) {
        this.tick = tick;
    }

    void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Override
    public long nanos() {
        return nanos.getAndAdd(tick);
    }

    @Override
    public long cpuNanos() {
        return nanos.get() / 2;
    }

    @Override
    public OptionalLong settledHeap() {
        return OptionalLong.of(45_000_000);
    }
}

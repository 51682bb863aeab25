package dev.detsim.workload;

import dev.detsim.core.access.WorldAccess;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Lets clients update the history outside the simulation while simulated threads read it. A reader can be preempted while it holds the history's
 * monitor, and a thread outside the simulation would wait for it forever. An update during a read therefore takes the monitor in the simulation.
 */
final class HistoryAccess {
    private final Object history;
    private final WorldAccess world;
    /** Used only outside the simulation, where it adds no scheduling points. */
    private int readers;

    HistoryAccess(Object history, WorldAccess world) {
        this.history = history;
        this.world = world;
    }

    <T> T update(Supplier<T> update) {
        Optional<T> result = outside(() -> readers == 0 ? Optional.of(update.get()) : Optional.empty());
        if (result.isPresent()) {
            return result.get();
        }
        synchronized (history) {
            return outside(update::get);
        }
    }

    <T> T read(Supplier<T> reader) {
        startReading();
        try {
            return reader.get();
        } finally {
            outside(() -> readers--);
        }
    }

    /** Starts a read that has no end, such as that of a test that has received the history. */
    void startReading() {
        outside(() -> readers++);
    }

    private <T> T outside(Callable<T> call) {
        return outside(world, call);
    }

    static <T> T outside(WorldAccess world, Callable<T> call) {
        try {
            return world.compute(call);
        } catch (Exception e) {
            throw new AssertionError("bug in detsim: cannot update the history of a workload", e);
        }
    }
}

package dev.detsim.core.process;

import java.util.function.Supplier;

/** Runs detsim's own work outside the simulation, so that it cannot change a run. */
public final class RealMode {
    private RealMode() {
    }

    /** Returns the result of some work. */
    public static <T> T get(Supplier<T> work) {
        DetsimMode.enterReal();
        try {
            return work.get();
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Runs work without a result. */
    public static void run(Runnable work) {
        DetsimMode.enterReal();
        try {
            work.run();
        } finally {
            DetsimMode.exitReal();
        }
    }
}

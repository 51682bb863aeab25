package dev.detsim.check;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs checkers without scheduling points, delays or events. This package also works without the simulator, so it finds that by reflection. */
final class Unobserved {
    private static final Executor SIMULATOR = findSimulator();

    private Unobserved() {
    }

    private static Executor findSimulator() {
        try {
            Class.forName("java.lang.DetsimWorld");
            return Class.forName("dev.detsim.core.world.Checks").asSubclass(Executor.class).getConstructor()
                    .newInstance();
        } catch (ClassNotFoundException noSimulator) {
            return Runnable::run;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("bug in detsim: cannot connect the checkers to the simulator", e);
        }
    }

    static <T> T call(Supplier<T> check) {
        var result = new AtomicReference<T>();
        SIMULATOR.execute(() -> result.set(check.get()));
        return requireNonNull(result.getPlain());
    }

    /** Returns whether a user will read the result: outside a simulation, or in the run that a report shows. */
    static boolean isReported() {
        return !(SIMULATOR instanceof BooleanSupplier simulator) || simulator.getAsBoolean();
    }
}

package dev.detsim.junit.extension;

import dev.detsim.Sim;
import java.util.Optional;

/** Passes the {@link Sim} from the thread that starts Jupiter or jqwik in a simulation to the extensions on that thread. */
public final class RunningTest {
    private static final ThreadLocal<Sim> SIM = new ThreadLocal<>();

    private RunningTest() {
    }

    /** Sets the simulation of the calling thread, which ends with it. */
    public static void begin(Sim sim) {
        SIM.set(sim);
    }

    static Optional<Sim> sim() {
        return Optional.ofNullable(SIM.get());
    }
}

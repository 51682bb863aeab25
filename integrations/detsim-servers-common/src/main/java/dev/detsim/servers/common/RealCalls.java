package dev.detsim.servers.common;

import static java.util.Objects.requireNonNull;

import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;

/**
 * Makes calls outside the simulation. Their errors become unchecked, so that no code can mistake one for an error of a simulated socket.
 *
 * @param server    the server's name in error messages
 * @param exception creates the module's exception from a message and a cause
 */
public record RealCalls(WorldAccess world, String server, BiFunction<String, Throwable, RuntimeException> exception) {
    /** Creates the calls for the simulation that a test has passed in. */
    public RealCalls(Sim sim, String server, BiFunction<String, Throwable, RuntimeException> exception) {
        this(WorldAccess.of(requireNonNull(sim, "sim is [null]: expected the Sim parameter of a @Simulation test")),
                server, exception);
    }

    /** Returns the result of a call. */
    public <T> T get(Callable<T> call) {
        try {
            return world.call(call);
        } catch (RuntimeException e) {
            throw e;
        } catch (ServerException e) {
            throw exception.apply(String.valueOf(e.getMessage()), e);
        } catch (Exception e) {
            throw exception.apply("cannot run " + server + ": " + e
                    + ". Check the free space in java.io.tmpdir, and the limits on processes and open files", e);
        }
    }

    /** Returns the result of a call that the server's node cannot do without. An error fails the run, even if the test allows uncaught exceptions. */
    public <T> T getOrFail(Callable<T> call) {
        try {
            return get(call);
        } catch (RuntimeException e) {
            world.fail(e);
            throw e;
        }
    }
}

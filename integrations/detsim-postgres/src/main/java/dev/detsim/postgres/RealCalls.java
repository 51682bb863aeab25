package dev.detsim.postgres;

import dev.detsim.Integration;
import dev.detsim.Sim;
import dev.detsim.servers.common.ServerException;
import java.util.concurrent.Callable;

/** Makes calls outside the simulation. Their errors become unchecked, so that no code can mistake one for an error of a simulated socket. */
record RealCalls(Integration world) {
    RealCalls(Sim sim) {
        this(sim.integration());
    }

    <T> T get(Callable<T> call) {
        try {
            return world.call(call);
        } catch (RuntimeException e) {
            throw e;
        } catch (ServerException e) {
            throw new PostgresException(String.valueOf(e.getMessage()), e);
        } catch (Exception e) {
            throw new PostgresException("cannot run PostgreSQL: " + e
                    + ". Check the free space in java.io.tmpdir, and the limits on processes and open files", e);
        }
    }
}

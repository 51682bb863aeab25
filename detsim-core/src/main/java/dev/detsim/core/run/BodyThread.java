package dev.detsim.core.run;

import dev.detsim.SimBody;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.world.World;

/** The main thread of a world, which runs the test's body. */
record BodyThread(World world, SimBody body) implements Runnable {
    @Override
    public void run() {
        try {
            body.run(new WorldSim(world));
        } catch (ProcessKilled e) {
            throw e;
        } catch (Throwable e) {
            world.bodyFailed(e);
        }
    }
}

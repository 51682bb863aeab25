package dev.detsim.core.run;

import dev.detsim.SimBody;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.world.World;

/** The main thread of a world, which runs the test's body. */
record BodyThread(World world, SimBody body) implements Runnable {
    @Override
    public void run() {
        try {
            var sim = new WorldSim(world);
            world.allowContainers(sim);
            body.run(sim);
            sim.end();
        } catch (ProcessKilled e) {
            throw e;
        } catch (Throwable e) {
            world.bodyFailed(e);
        }
    }
}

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
            world.listing
                    .ifPresent(own -> own.addTest(body instanceof HostedBody hosted ? hosted.host() : body.getClass()));
            if (!(body instanceof HostedBody hosted) || hosted.hasConditions()) {
                world.invariants.copies().begin();
            }
            body.run(sim);
            sim.end();
            world.handling.ifPresent(own -> own.bodyEnds(null));
        } catch (ProcessKilled e) {
            throw e;
        } catch (Throwable e) {
            world.handling.ifPresent(own -> own.bodyEnds(e));
            world.bodyFailed(e);
        }
    }
}

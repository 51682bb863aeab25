package dev.detsim.core.world;

import dev.detsim.core.driver.Host;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.vm.SimThread;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a world does with its processes: their threads begin, are held back, and are killed. */
public final class Processes {
    private static final String PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";
    /** What {@code CompletableFuture} makes of a common pool without threads. */
    private static final int LEAST_ASYNC = 2;
    private static final String LOGGERS = "java/util/logging/";
    private final World world;
    private @Nullable SimProcess spawning;

    Processes(World world) {
        this.world = world;
    }

    /** Returns the process of the test body. */
    public SimProcess body() {
        return world.nodes().test();
    }

    /** The process of the caller; in the loop the one that threads are being made for. */
    public SimProcess current() {
        SimThread t = world.running();
        return spawning != null ? spawning : t != null ? t.process : world.nodes().test();
    }

    /**
     * The process whose value of a static field of the JDK the caller has. An initialiser has the fields of its own class as they are
     * outside, and the loggers: its class may keep one for all worlds. It has throwaway copies of all other fields.
     */
    @Nullable
    DetsimProcess ownerOf(String field) {
        SimThread t = world.running();
        if (t == null || t.initializer() == null) {
            return current();
        }
        boolean outside = field.startsWith(LOGGERS) || t.initializes(field.substring(0, field.lastIndexOf('.')));
        return outside ? null : t.initializer().fieldsIn(current());
    }

    /** Makes the threads that {@code action} makes belong to a process. */
    public <T> T spawnIn(SimProcess process, Supplier<T> action) {
        SimProcess before = spawning;
        DetsimCarrier c = DetsimCarrier.current();
        boolean loop = c.current == null;
        DetsimHolderTable caller = loop ? c.enterWorld(process.statics()) : process.statics().enter();
        spawning = process;
        try {
            return action.get();
        } finally {
            caller.enter();
            spawning = before;
            if (loop) {
                c.exitWorld();
            }
        }
    }

    /** Starts a thread for a process that {@link #spawnIn} names, whatever the caller is. */
    public SimThread launch(Thread facade) {
        return world.threads.launch(facade);
    }

    /** Kills the threads of a process; the caller goes on when they have ended, or ends with them. */
    public void kill(SimProcess process) {
        if (!world.isEnding()) {
            world.checkDeadlocks();
        }
        process.end();
        world.stepper.unwinder.kill(process);
        SimThread t = world.running();
        if (t != null) {
            if (!t.dead) {
                world.stepper.yieldNow(t);
            }
            if (t.dead) {
                throw world.hooks.deathOf(t);
            }
        }
    }

    /** Its sockets and files close as those of a killed process do. */
    public void closeDevices(SimProcess process) {
        if (world.network != null) {
            world.network.processEnded(process);
        }
        if (world.disks != null) {
            world.disks.processEnded(process);
        }
    }

    /** The wall clock of a host shows so much more than before. */
    public void clockJumped(Host host, long nanos) {
        world.threads.forEach(t -> {
            if (t.process.host() == host) {
                t.clockJumped(nanos);
            }
        });
    }

    /** Holds the threads of a process back until it is resumed as often. */
    public void pause(SimProcess process) {
        world.stepper.turns.pause(process.state());
        SimThread t = world.running();
        if (t != null && t.process == process) {
            world.stepper.yieldNow(t);
        }
    }

    /** Lets them go on if nothing else holds them; returns how many would have run meanwhile. */
    public int resume(SimProcess process) {
        return world.stepper.turns.resume(process.state());
    }

    /** That of the running process, made at its first use. */
    ForkJoinPool commonPool(int processors) {
        SimProcess p = current();
        if (p.pool() == null) {
            int wanted = Integer.getInteger(PARALLELISM, Math.max(1, processors - 1));
            p.pool(DetsimPoolHooks.newCommonPool(wanted > 0 ? wanted : LEAST_ASYNC));
        }
        return p.pool();
    }
}

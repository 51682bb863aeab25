package dev.detsim.samples.raft.simulation;

import com.sun.management.ThreadMXBean;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.lang.management.ManagementFactory;
import java.util.stream.LongStream;

/** Prints a line for each program of {@link CostTest}: its name, the steps of its seeds, and the calls and bytes of a step. */
final class CostMain {
    static final String PREFIX = "cost:";
    private static final int SEEDS = 8;

    private CostMain() {
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        measure("raft", sim -> new RaftSimulationTest().keepsPromises(sim));
        measure("idle", SmallPrograms::idle);
        measure("echo", SmallPrograms::echo);
        measure("timers", _ -> SmallPrograms.timers());
        measure("pool", _ -> SmallPrograms.pool());
        measure("journal", SmallPrograms::journal);
        measure("computation", _ -> SmallPrograms.computation());
        measure("arithmetic", _ -> SmallPrograms.arithmetic());
        measure("timers-with-invariant", sim -> {
            sim.always("the invariant holds", () -> true);
            SmallPrograms.timers();
        });
        // As if another world with scheduling points in plain memory ran at the same time.
        Class.forName("java.lang.DetsimAccessPoints").getField("plainWorlds").setInt(null, 1);
        measure("arithmetic-beside-plain-points", _ -> SmallPrograms.arithmetic());
    }

    /** Only the second round counts, because the first one loads classes. */
    private static void measure(String name, SimBody body) throws ReflectiveOperationException {
        steps(body);
        long calls = CallCounters.read();
        long bytes = allocated();
        long steps = steps(body);
        bytes = allocated() - bytes;
        calls = CallCounters.read() - calls;
        System.out.println(PREFIX + name + " " + steps + " " + calls / steps + " " + bytes / steps);
    }

    /** Leaves out the calling thread, whose watchdog allocates in proportion to real time. */
    private static long allocated() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return threads.getTotalThreadAllocatedBytes() - threads.getCurrentThreadAllocatedBytes();
    }

    private static long steps(SimBody body) {
        return LongStream.range(0, SEEDS).map(seed -> Simulator.seed(seed).run(body).steps()).sum();
    }
}

package dev.detsim.tests.jvm;

import dev.detsim.Simulator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Uses threads in a simulation, and prints the identity hashes of some classes and the trace hash. */
final class ArchivedProgram {
    /** The argument for a training run that needs no agent. */
    static final String WITHOUT_SIMULATION = "plain";

    private ArchivedProgram() {
    }

    public static void main(String[] args) throws Exception {
        if (List.of(args).contains(WITHOUT_SIMULATION)) {
            work();
        } else {
            System.out.println(Simulator.seed(1).run(_ -> work()).hash());
        }
    }

    private static void work() throws Exception {
        try (ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor();
                ExecutorService pool = Executors.newWorkStealingPool(2)) {
            System.out.println(virtual.submit(() -> pool.submit(ArchivedProgram::hashes).get()).get());
        }
    }

    private static List<Integer> hashes() {
        return Stream.of(String.class, byte[].class, Executors.class, ExecutorService.class, ArchivedProgram.class,
                ClassLoader.getSystemClassLoader()).map(Object::hashCode).toList();
    }
}

package dev.detsim.tests.environment;

import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** What programs make of the number of processors. */
final class Processors {
    private Processors() {
    }

    public static void main(String[] args) {
        System.out.println(described());
    }

    /** How many there are, what the JDK's pools have, and whether half of them are a pool. */
    static String described() {
        ForkJoinPool common = ForkJoinPool.commonPool();
        return Runtime.getRuntime().availableProcessors() + " processors, common pool of " + common.getParallelism()
                + " and " + ForkJoinPool.getCommonPoolParallelism() + ", half: " + half();
    }

    private static String half() {
        try (var pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors() / 2)) {
            return pool.submit(() -> "a pool").get(1, TimeUnit.MINUTES);
        } catch (Exception e) {
            return e.toString();
        }
    }
}

package dev.detsim.runner.jvm;

/** Starts JVMs that run seeds. */
@FunctionalInterface
public interface SeedProcesses {
    /**
     * Starts one that can run a test class.
     *
     * @throws IllegalStateException if it cannot be started, with what it said
     */
    SeedProcess start(Class<?> test, Conditions conditions);
}

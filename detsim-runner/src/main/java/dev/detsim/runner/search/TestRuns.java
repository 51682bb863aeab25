package dev.detsim.runner.search;

import java.util.List;
import java.util.SequencedMap;

/** Runs sequences of plain tests, each sequence in one simulation. A test has a name such as {@code com.example.CacheTest#fills}. */
public interface TestRuns {
    /** The system property by which the Maven plugin says that the project gives each test class its own JVM. */
    String ISOLATED = "dev.detsim.isolated";

    /** Returns whether the tests of one class can never influence those of another. */
    default boolean areClassesIsolated() {
        return Boolean.getBoolean(ISOLATED);
    }
    /** Runs tests without preemptions or delays. Returns whether each test that ran has passed, in the order in which they ran. */
    SequencedMap<String, Boolean> undisturbed(List<String> names, int seed);

    /** Runs tests with the preemptions and delays of a seed, and returns the same. */
    SequencedMap<String, Boolean> disturbed(List<String> names, int seed);

    /** Returns those of the tests after whose end another thread is still at work. */
    List<String> leavingBusyThreads(List<String> names);
}

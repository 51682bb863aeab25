package dev.detsim.runner.search;

import java.util.List;
import java.util.SequencedMap;

/** Runs sequences of plain tests, each sequence in one simulation. A test has a name such as {@code com.example.CacheTest#fills}. */
public interface TestRuns {
    /** Runs tests without preemptions or delays. Returns whether each test that ran has passed, in the order in which they ran. */
    SequencedMap<String, Boolean> undisturbed(List<String> names, int seed);

    /** Runs tests with the preemptions and delays of a seed, and returns the same. */
    SequencedMap<String, Boolean> disturbed(List<String> names, int seed);

    /** Returns those of the tests after whose end another thread is still at work. */
    List<String> leavingBusyThreads(List<String> names);
}

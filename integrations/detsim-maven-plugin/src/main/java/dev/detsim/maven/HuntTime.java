package dev.detsim.maven;

import java.util.HashMap;
import java.util.Map;

/**
 * The time of a hunt, which all modules of a build share: each JVM that runs tests is told how much of it is gone, and how many are to
 * come.
 */
final class HuntTime {
    private final Map<String, Long> begun = new HashMap<>();

    private final int runs;
    private long spent;
    private int left;

    /** A hunt with so many runs of tests. */
    HuntTime(int runs) {
        this.runs = runs;
        this.left = runs;
    }

    /** What a module's run that begins now is told, in properties that detsim's engine reads. */
    synchronized Map<String, String> begin(String module) {
        begun.put(module, System.nanoTime());
        return Map.of("dev.detsim.hunt.spent", Long.toString(spent / 1_000_000), "dev.detsim.hunt.left",
                Integer.toString(left), "dev.detsim.hunt.jvms", Integer.toString(runs));
    }

    /** Notes the end of a run. What Maven does between two of them is no part of the hunt. */
    synchronized void end(String module) {
        spent += System.nanoTime() - begun.remove(module);
        left--;
    }
}

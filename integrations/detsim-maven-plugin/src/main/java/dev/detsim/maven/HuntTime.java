package dev.detsim.maven;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoFailureException;

/**
 * The time of a hunt, which all modules of a build share: each JVM that runs tests is told how much of it is gone, and how many are to
 * come. What fails a module ends the build after the last one, so that the others are hunted, too.
 */
final class HuntTime {
    private final Map<String, Long> begun = new HashMap<>();
    private final List<String> failed = new ArrayList<>();
    private long spent;
    private int left;

    /** A hunt with so many runs of tests. */
    HuntTime(int runs) {
        this.left = runs;
    }

    /** What a module's run that begins now is told, in properties that detsim's engine reads. */
    synchronized Map<String, String> begin(String module) {
        begun.put(module, System.nanoTime());
        return Map.of("dev.detsim.hunt.spent", Long.toString(spent / 1_000_000), "dev.detsim.hunt.left",
                Integer.toString(left));
    }

    /** Notes the end of a run. What Maven does between two of them is no part of the hunt. */
    synchronized void end(String module, boolean passed) throws MojoFailureException {
        spent += System.nanoTime() - begun.remove(module);
        left--;
        if (!passed) {
            failed.add(module);
        }
        if (left == 0 && !failed.isEmpty()) {
            throw new MojoFailureException("The flaky-test search found failing tests in " + String.join(", ", failed));
        }
    }
}

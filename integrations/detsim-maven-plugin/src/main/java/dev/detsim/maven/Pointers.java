package dev.detsim.maven;

import java.io.File;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;

/**
 * Tells the user what only another goal runs in a module.
 *
 * @param given Maven's system properties and those on its command line
 */
record Pointers(MavenProject module, Properties given) {
    private static final String GOAL = "dev.detsim:detsim-maven-plugin:";
    private static final int MOST_NAMED = 5;

    /** Returns the warnings for a goal that has run these plugins. */
    Stream<String> of(List<Runner> runners, boolean hasFailures) {
        return Stream.concat(runners.contains(Runner.FAILSAFE) ? Stream.empty()
                : Stream.of(Runner.LATE_SUREFIRE, Runner.FAILSAFE).flatMap(this::integrationTests),
                keptPlans(hasFailures));
    }

    private Stream<String> integrationTests(Runner runner) {
        if (given.containsKey("test")) {
            return Stream.empty(); // Surefire runs the named classes, whichever execution they belong to.
        }
        var sources = new TestSources(runner, module, given);
        return sources.executionsWithTests().map(run -> {
            var names = sources.classes(run);
            String listed = String.join(", ", names.subList(0, Math.min(names.size(), MOST_NAMED)))
                    + (names.size() > MOST_NAMED ? " and " + (names.size() - MOST_NAMED) + " more" : "");
            return "%s has integration tests%s, which this goal leaves out. To simulate them, run %sintegration-test"
                    .formatted(runner.describe(run), names.isEmpty() ? "" : " (" + listed + ")", GOAL);
        });
    }

    private Stream<String> keptPlans(boolean hasFailures) {
        boolean hasEngine = module.getArtifacts().stream().anyMatch(
                library -> library.getGroupId().equals("dev.detsim") && library.getArtifactId().equals("detsim-junit"));
        boolean hasCorpus = new File(module.getBasedir(), "src/test/resources/detsim-corpus").isDirectory();
        return hasEngine || !(hasFailures || hasCorpus) ? Stream.empty()
                : Stream.of("A kept plan runs only in detsim's goals, and not in [mvn test]."
                        + " To run it in every build, add the test dependency dev.detsim:detsim-junit");
    }
}

package dev.detsim.gradle;

import java.io.File;
import java.util.Set;
import org.gradle.api.Action;
import org.gradle.api.GradleException;
import org.gradle.api.Task;
import org.gradle.api.file.FileCollection;
import org.gradle.api.specs.Spec;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.junitplatform.JUnitPlatformOptions;
import org.gradle.api.tasks.testing.testng.TestNGOptions;

/**
 * Makes sure that no test is left out in silence because a task uses another test framework than the test does. The nested classes are no
 * records or lambdas, because Gradle's configuration cache has to store them.
 */
final class Frameworks {

    private Frameworks() {
    }

    static boolean usesTestNg(Test task) {
        return task.getOptions() instanceof TestNGOptions;
    }

    /** Returns whether a task selects its TestNG tests by a suite file, which TestNG's engine for the JUnit Platform cannot read. */
    static boolean hasTestNgSuite(Test task) {
        return task.getOptions() instanceof TestNGOptions options
                && (!options.getSuiteXmlFiles().isEmpty() || options.getSuiteXmlWriter() != null);
    }

    /** Passes TestNG's groups and listeners to its engine. As tags, the groups would also filter out simulations and JUnit tests. */
    static void copyTestNgOptions(Test from, Test to) {
        if (from.getOptions() instanceof TestNGOptions options) {
            setList(to, "testng.groups", options.getIncludeGroups());
            setList(to, "testng.excludedGroups", options.getExcludeGroups());
            setList(to, "testng.listeners", options.getListeners());
        }
    }

    private static void setList(Test task, String property, Set<String> values) {
        if (!values.isEmpty()) {
            task.systemProperty(property, String.join(",", values));
        }
    }

    /** Appends the Vintage engine to a task's class path if that turns out to need it once it is resolved. */
    static void addVintage(Test task, FileCollection engine) {
        var path = task.getClasspath();
        if (path != null) {
            task.setClasspath(path.plus(engine.filter(new IsNeededBy(path))));
        }
    }

    /** Makes the task {@code test} or {@code detsimTest} report the tests that it cannot run. */
    static void check(Test task) {
        task.doFirst(new Check());
    }

    private static final class IsNeededBy implements Spec<File> {
        private final FileCollection path;

        IsNeededBy(FileCollection path) {
            this.path = path;
        }

        @Override
        public boolean isSatisfiedBy(File engine) {
            return ClassPaths.lacksVintage(path);
        }
    }

    private static final class Check implements Action<Task> {
        @Override
        public void execute(Task task) {
            var test = (Test) task;
            warnOfKeptPlans(test);
            if (test.getOptions() instanceof JUnitPlatformOptions) {
                if (ClassPaths.lacksVintage(test.getClasspath())) {
                    throw new GradleException(
                            """
                                    detsim: [%s] uses the JUnit Platform and has JUnit 4 on its class path, but no engine \
                                    for JUnit 4 tests: expected org.junit.vintage:junit-vintage-engine. Add it to \
                                    testRuntimeOnly."""
                                    .formatted(task.getPath()));
                }
            } else if (ClassPaths.hasSimulations(test.getTestClassesDirs())) {
                task.getLogger()
                        .warn("""
                                detsim: [%s] does not use the JUnit Platform, so it does not run the project's @Simulation tests: run them with the \
                                task detsimTest, or call useJUnitPlatform() for this task"""
                                .formatted(task.getPath()));
            }
        }

        private static void warnOfKeptPlans(Test test) {
            var plans = new File(test.getWorkingDir(), "src/test/resources/detsim-corpus")
                    .list((directory, name) -> name.endsWith(".txt"));
            if (plans != null && plans.length > 0 && !(test.getOptions() instanceof JUnitPlatformOptions
                    && ClassPaths.hasDetsim(test.getClasspath()))) {
                test.getLogger().warn(
                        """
                                detsim: [{}] does not run the kept plans in src/test/resources/detsim-corpus, because that needs \
                                detsim-junit and the JUnit Platform: run them with the task detsimTest""",
                        test.getPath());
            }
        }
    }
}

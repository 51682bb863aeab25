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

    /** Returns whether a task uses TestNG without suite files or listeners, which TestNG's engine for the JUnit Platform would not get. */
    static boolean canSimulateTestNg(Test task) {
        return task.getOptions() instanceof TestNGOptions options && options.getSuiteXmlFiles().isEmpty()
                && options.getSuiteXmlWriter() == null && options.getListeners().isEmpty();
    }

    /** Passes TestNG's groups to its engine. As tags, they would also filter out simulations and JUnit tests. */
    static void copyTestNgGroups(Test from, Test to) {
        if (from.getOptions() instanceof TestNGOptions options) {
            setGroups(to, "testng.groups", options.getIncludeGroups());
            setGroups(to, "testng.excludedGroups", options.getExcludeGroups());
        }
    }

    private static void setGroups(Test task, String property, Set<String> groups) {
        if (!groups.isEmpty()) {
            task.systemProperty(property, String.join(",", groups));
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
    }
}

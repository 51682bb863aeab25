package dev.detsim.gradle;

import dev.detsim.runner.common.plugin.OptionValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.gradle.api.Action;
import org.gradle.api.GradleException;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.provider.Provider;
import org.gradle.api.specs.Spec;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.testng.TestNGOptions;

/**
 * Names the tasks and the settings of a project that {@code detsimTest} leaves out, and fails if it would skip tests of {@code test}. It is not
 * a record, because Gradle's configuration cache has to store it.
 */
final class IgnoredSettings implements Action<Task> {
    /** Number of actions that the plugin gives only to {@code detsimTest}: this one and {@link JvmUpgrade}. */
    private static final int OWN_ACTIONS = 2;
    /** Whether a task uses a setting, by the setting's name. */
    private static final Map<String, Predicate<Test>> SETTINGS = Map.of(
            "bootstrapClasspath", task -> !task.getBootstrapClasspath().isEmpty(),
            "failFast", Test::getFailFast,
            "finalizedBy", task -> !task.getFinalizedBy().getDependencies(task).isEmpty(),
            "forkEvery", task -> task.getForkEvery() > 0,
            "ignoreFailures", Test::getIgnoreFailures,
            "maxParallelForks", task -> task.getMaxParallelForks() > 1,
            "timeout", task -> task.getTimeout().isPresent());
    private static final Map<String, Predicate<TestNGOptions>> TESTNG_SETTINGS = Map.of(
            "configFailurePolicy",
            options -> !TestNGOptions.DEFAULT_CONFIG_FAILURE_POLICY.equals(options.getConfigFailurePolicy()),
            "groupByInstances", TestNGOptions::getGroupByInstances,
            "parallel", options -> options.getParallel() != null);

    private final Provider<List<String>> settings;
    private final Provider<List<String>> tasks;
    private final Provider<Boolean> hasTestNgSuite;
    private final Provider<Boolean> dropsModulePath;
    private final Provider<Map<String, String>> properties;
    private final Provider<Map<String, String>> variables;

    IgnoredSettings(Project project, Test from, Test to) {
        settings = project.provider(() -> find(from, to));
        tasks = project.provider(() -> project.getTasks().withType(Test.class).getNames().stream()
                .filter(name -> !name.equals(from.getName()) && !name.equals(to.getName())).toList());
        hasTestNgSuite = project.provider(() -> Frameworks.hasTestNgSuite(from));
        properties = GivenOptions.properties(project);
        variables = GivenOptions.variables(project);
        dropsModulePath = project.provider(
                () -> from.getModularity().getInferModulePath().get()
                        && !to.getModularity().getInferModulePath().get());
    }

    private static List<String> find(Test from, Test to) {
        var names = new TreeSet<String>();
        SETTINGS.forEach((name, isUsed) -> {
            if (isUsed.test(from) && !isUsed.test(to)) {
                names.add(name);
            }
        });
        TESTNG_SETTINGS.forEach((name, isUsed) -> {
            if (from.getOptions() instanceof TestNGOptions options && isUsed.test(options)) {
                names.add(name);
            }
        });
        if (from.getActions().size() > to.getActions().size() - OWN_ACTIONS) {
            names.add("doFirst or doLast");
        }
        if (!runs(from)) {
            names.add("enabled or onlyIf");
        }
        return new ArrayList<>(names);
    }

    /** Gradle has no public getter for the conditions of a task. A condition may throw if it is evaluated before its task's turn. */
    @SuppressWarnings("unchecked")
    private static boolean runs(Test task) {
        try {
            return ((Spec<Task>) task.property("onlyIf")).isSatisfiedBy(task);
        } catch (RuntimeException unknown) {
            return false;
        }
    }

    @Override
    public void execute(Task task) {
        var names = new ArrayList<>(settings.get());
        if (dropsModulePath.get() && ClassPaths.isModule(((Test) task).getTestClassesDirs())) {
            names.add("inferModulePath");
        }
        if (hasTestNgSuite.get() && ClassPaths.hasTestNgEngine(((Test) task).getClasspath())) {
            names.add("TestNG's suite files");
        } else if (hasTestNgSuite.get()) {
            rejectSuite((Test) task);
        }
        var log = task.getLogger();
        if (!names.isEmpty()) {
            log.warn("detsim: [{}] ignores these settings of the task test: {}",
                    task.getPath(), names);
        }
        if (!tasks.get().isEmpty()) {
            log.warn("detsim: [{}] simulates the tests of the task test, and not those of {}", task.getPath(),
                    tasks.get());
        }
    }

    private void rejectSuite(Test task) {
        String problem =
                "detsim: [%s] cannot simulate the TestNG tests, because the task test selects them by a suite file"
                        .formatted(task.getPath());
        var sources = new ArrayList<>(List.of(properties.get(), variables.get()));
        sources.addAll(new Options(task).values(task.getClasspath().getFiles()).sources());
        if (!new OptionValues(sources).isOn("detsim.allowUnsimulated")) {
            throw new GradleException(
                    """
                            %s. To simulate all TestNG classes without that file, add [%s] to testRuntimeOnly. To skip them, add \
                            -Ddetsim.allowUnsimulated=true"""
                            .formatted(problem, Libraries.TESTNG_ENGINE));
        }
        task.getLogger().warn("{}: run them with the task test", problem);
    }
}

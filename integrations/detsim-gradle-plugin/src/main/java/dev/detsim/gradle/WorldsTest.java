package dev.detsim.gradle;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.file.FileCollection;
import org.gradle.api.plugins.JavaBasePlugin;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.testing.Test;
import org.gradle.jvm.toolchain.JavaToolchainService;
import org.jspecify.annotations.Nullable;

/** The task that runs the tests of {@code test} in worlds, as the project has configured them there. */
final class WorldsTest {
    static final String NAME = "detsimTest";
    /** A property of test tasks since Gradle 9. */
    private static final String FAILS_WITHOUT_TESTS = "failOnNoDiscoveredTests";

    private static final List<Value<?>> VALUES = List.of(new Value<>(Test::getWorkingDir, Test::setWorkingDir),
            new Value<>(Test::getMinHeapSize, Test::setMinHeapSize),
            new Value<>(Test::getMaxHeapSize, Test::setMaxHeapSize),
            new Value<>(Test::getEnableAssertions, Test::setEnableAssertions),
            new Value<>(Test::getDefaultCharacterEncoding, Test::setDefaultCharacterEncoding),
            new Value<>(task -> task.getFilter().isFailOnNoMatchingTests(),
                    (task, fails) -> task.getFilter().setFailOnNoMatchingTests(fails)),
            new Value<>(
                    task -> task.hasProperty(FAILS_WITHOUT_TESTS)
                            ? ((Provider<?>) task.property(FAILS_WITHOUT_TESTS)).get() : "",
                    (task, fails) -> task.setProperty(FAILS_WITHOUT_TESTS, fails)));

    /** A setting that has a single value. */
    private record Value<T extends @Nullable Object>(Function<Test, T> getter, BiConsumer<Test, T> setter) {
        Consumer<Test> copier(Test to) {
            T initial = getter.apply(to);
            return from -> {
                if (Objects.equals(getter.apply(to), initial) && !Objects.equals(getter.apply(from), initial)) {
                    setter.accept(to, getter.apply(from));
                }
            };
        }
    }

    private WorldsTest() {
    }

    static void configure(Test task, FileCollection classPath) {
        task.setGroup(JavaBasePlugin.VERIFICATION_GROUP);
        task.setDescription("Runs the tests in a simulation, with many seeds.");
        task.setClasspath(classPath);
        // Tests that are a module of their own would put JUnit on the module path, where it cannot load detsim.
        task.getModularity().getInferModulePath().set(false);
    }

    static void selectJdk(Test task, Project project) {
        task.getJavaLauncher().set(project.getExtensions().getByType(JavaToolchainService.class)
                .launcherFor(jdk -> jdk.getLanguageVersion()
                        .set(project.provider(() -> DetsimPlugin.jdkOfWorlds(project)))));
    }

    /**
     * Returns the action that copies the settings of {@code test}. Call it before the build file configures the task. What that file then sets on
     * the task itself replaces a single value of {@code test}, and adds to a collection.
     */
    static Consumer<Test> copier(Test to) {
        var values = VALUES.stream().map(value -> value.copier(to)).toList();
        var properties = new HashMap<>(to.getSystemProperties());
        var environment = new HashMap<>(to.getEnvironment());
        int arguments = jvmArgs(to).size();
        return from -> {
            values.forEach(value -> value.accept(from));
            var ownProperties = changes(properties, to.getSystemProperties());
            to.setSystemProperties(from.getSystemProperties());
            Frameworks.copyTestNgOptions(from, to);
            to.systemProperties(ownProperties);
            var ownVariables = changes(environment, to.getEnvironment());
            var variables = new HashMap<>(from.getEnvironment());
            variables.keySet()
                    .removeIf(name -> environment.containsKey(name) && !to.getEnvironment().containsKey(name));
            variables.putAll(ownVariables);
            to.setEnvironment(variables);
            copyJvmArgs(from, to, jvmArgs(to).stream().skip(arguments).toList());
            TestSelection.copy(from, to);
            to.dependsOn((Callable<Object>) () -> prerequisites(from, to));
            // The tasks that produce these files run first, and a change of one reruns the tests.
            to.getInputs().files((Callable<Object>) () -> from.getInputs().getFiles().minus(from.getClasspath()))
                    .withPropertyName("inputsOfTest").withPathSensitivity(PathSensitivity.RELATIVE);
        };
    }

    private static Map<String, Object> changes(Map<String, Object> before, Map<String, Object> now) {
        var changes = new HashMap<>(now);
        changes.entrySet().removeAll(before.entrySet());
        return changes;
    }

    private static List<String> jvmArgs(Test task) {
        return Objects.requireNonNullElse(task.getJvmArgs(), List.of());
    }

    /** A build may give the same arguments to all of its test tasks. */
    private static void copyJvmArgs(Test from, Test to, List<String> own) {
        to.setJvmArgs(jvmArgs(from));
        if (Collections.indexOfSubList(jvmArgs(from), own) < 0) {
            to.jvmArgs(own);
        }
        // JaCoCo gives each task an agent of its own.
        from.getJvmArgumentProviders().stream().filter(provider -> !provider.getClass().getName().contains("Jacoco"))
                .forEach(to.getJvmArgumentProviders()::add);
    }

    /** A build may make {@code test} depend on this very task. */
    private static List<Task> prerequisites(Test from, Test to) {
        var declared = from.getProject().files().builtBy(from.getDependsOn()).getBuildDependencies();
        return declared.getDependencies(from).stream().filter(task -> !task.equals(to)).map(Task.class::cast).toList();
    }
}

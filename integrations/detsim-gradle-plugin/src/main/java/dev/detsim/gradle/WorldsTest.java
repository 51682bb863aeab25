package dev.detsim.gradle;

import java.util.List;
import java.util.concurrent.Callable;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.file.FileCollection;
import org.gradle.api.plugins.JavaBasePlugin;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.junit.JUnitOptions;
import org.gradle.api.tasks.testing.junitplatform.JUnitPlatformOptions;
import org.gradle.jvm.toolchain.JavaToolchainService;

/** The task that runs the tests of {@code test} in worlds, as the project has configured them there. */
final class WorldsTest {
    static final String NAME = "detsimTest";
    /** A property of test tasks since Gradle 9. */
    private static final String FAILS_WITHOUT_TESTS = "failOnNoDiscoveredTests";

    private WorldsTest() {
    }

    static void configure(Test task, FileCollection classPath) {
        task.setGroup(JavaBasePlugin.VERIFICATION_GROUP);
        task.setDescription("Runs the tests in a simulation, with many seeds.");
        task.setClasspath(classPath);
    }

    static void selectJdk(Test task, Project project) {
        task.getJavaLauncher().set(project.getExtensions().getByType(JavaToolchainService.class)
                .launcherFor(jdk -> jdk.getLanguageVersion()
                        .set(project.provider(() -> DetsimPlugin.jdkOfWorlds(project)))));
    }

    static void copy(Test from, Test to) {
        to.useJUnitPlatform(options -> {
            if (from.getOptions() instanceof JUnitPlatformOptions own) {
                options.copyFrom(own);
            } else if (from.getOptions() instanceof JUnitOptions own) {
                // The Vintage engine presents a category as a tag.
                options.includeTags(own.getIncludeCategories().toArray(String[]::new));
                options.excludeTags(own.getExcludeCategories().toArray(String[]::new));
            }
        });
        if (Frameworks.usesTestNg(from) && !Frameworks.canSimulateTestNg(from)) {
            Frameworks.warnOfTestNg(to);
        }
        to.setTestClassesDirs(from.getTestClassesDirs());
        to.setIncludes(from.getIncludes());
        to.setExcludes(from.getExcludes());
        from.getFilter().getIncludePatterns().forEach(to.getFilter()::includeTestsMatching);
        from.getFilter().getExcludePatterns().forEach(to.getFilter()::excludeTestsMatching);
        to.setSystemProperties(from.getSystemProperties());
        Frameworks.copyTestNgGroups(from, to);
        to.setJvmArgs(from.getJvmArgs());
        // JaCoCo gives each task an agent of its own.
        from.getJvmArgumentProviders().stream().filter(provider -> !provider.getClass().getName().contains("Jacoco"))
                .forEach(to.getJvmArgumentProviders()::add);
        to.environment(from.getEnvironment());
        if (to.getWorkingDir().equals(to.getProject().getProjectDir())) {
            to.setWorkingDir(from.getWorkingDir());
        }
        to.setMinHeapSize(from.getMinHeapSize());
        to.setMaxHeapSize(from.getMaxHeapSize());
        to.setEnableAssertions(from.getEnableAssertions());
        to.setDefaultCharacterEncoding(from.getDefaultCharacterEncoding());
        to.getModularity().getInferModulePath().set(from.getModularity().getInferModulePath());
        to.getFilter().setFailOnNoMatchingTests(from.getFilter().isFailOnNoMatchingTests());
        if (from.hasProperty(FAILS_WITHOUT_TESTS)) {
            to.setProperty(FAILS_WITHOUT_TESTS, from.property(FAILS_WITHOUT_TESTS));
        }
        to.dependsOn((Callable<Object>) () -> prerequisites(from, to));
    }

    /** A build may make {@code test} depend on this very task. */
    private static List<Task> prerequisites(Test from, Test to) {
        var declared = from.getProject().files().builtBy(from.getDependsOn()).getBuildDependencies();
        return declared.getDependencies(from).stream().filter(task -> !task.equals(to)).map(Task.class::cast).toList();
    }
}

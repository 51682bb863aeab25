package dev.detsim.gradle;

import org.gradle.api.Project;
import org.gradle.api.file.FileCollection;
import org.gradle.api.plugins.JavaBasePlugin;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.junitplatform.JUnitPlatformOptions;
import org.gradle.jvm.toolchain.JavaToolchainService;

/** The task that runs the tests of {@code test} in worlds, as the project has configured them there. */
final class WorldsTest {
    static final String NAME = "detsimTest";

    private WorldsTest() {
    }

    static void configure(Test task, Project project, FileCollection classPath) {
        task.setGroup(JavaBasePlugin.VERIFICATION_GROUP);
        task.setDescription("Runs the tests in a simulation, with many seeds.");
        task.getJavaLauncher().set(project.getExtensions().getByType(JavaToolchainService.class)
                .launcherFor(jdk -> jdk.getLanguageVersion()
                        .set(project.provider(() -> DetsimPlugin.jdkOfWorlds(project)))));
        task.setClasspath(classPath);
    }

    static void copy(Test from, Test to) {
        to.useJUnitPlatform(options -> {
            if (from.getOptions() instanceof JUnitPlatformOptions own) {
                options.copyFrom(own);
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
    }
}

package dev.detsim.gradle;

import org.gradle.api.JavaVersion;
import org.gradle.api.Plugin;
import org.gradle.api.Project;
import org.gradle.api.plugins.JavaPlugin;
import org.gradle.api.plugins.JavaPluginExtension;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.logging.TestExceptionFormat;
import org.gradle.jvm.toolchain.JavaLanguageVersion;

/**
 * Gives a Java project worlds. The task {@code detsimTest} runs all its tests in them, whatever JDK the project uses. If {@code test} runs
 * on the JDK that worlds need, it gets simulations, too; if not, it stays as it is.
 */
public final class DetsimPlugin implements Plugin<Project> {
    /** The one that worlds run on: the first of the range in detsim's own build. */
    static final JavaLanguageVersion JDK = JavaLanguageVersion
            .of(Libraries.VERSIONS.getString("jdk").replaceFirst("\\[(\\d+),.*", "$1"));

    /** For Gradle. */
    public DetsimPlugin() {
    }

    @Override
    public void apply(Project project) {
        project.getPluginManager().apply(JavaPlugin.class);
        var buildFile = new BuildFile(project);
        var libraries = new Libraries(project);
        buildFile.afterwards(() -> {
            if (isOnJdk(project)) {
                libraries.addToTest();
            }
        });
        var tasks = project.getTasks();
        tasks.withType(Test.class).configureEach(task -> Launch.prepare(task, project));
        var test = tasks.named(JavaPlugin.TEST_TASK_NAME, Test.class);
        buildFile.afterwards(() -> tasks.withType(Test.class).configureEach(task -> {
            if (isOnJdk(project) || task.getName().equals(WorldsTest.NAME)) {
                Frameworks.addVintage(task, libraries.vintage());
            }
        }));
        buildFile.afterwards(() -> test.configure(task -> {
            if (isOnJdk(project)) {
                libraries.addServers(task);
            }
        }));
        test.configure(task -> {
            Frameworks.check(task);
            if (isOnJdk(project) && !Frameworks.usesTestNg(task)) {
                task.useJUnitPlatform();
                report(task);
            }
        });
        var simulated = tasks.register(WorldsTest.NAME, Test.class, task -> {
            WorldsTest.configure(task, libraries.replacedIn(test.get()));
            report(task);
            Frameworks.check(task);
            task.doFirst(new JvmUpgrade(project, test.get(), libraries));
            task.doFirst(new IgnoredSettings(project, test.get(), task));
            var copier = WorldsTest.copier(task);
            buildFile.afterwards(() -> copier.accept(test.get()));
        });
        // Last, because a build may give all its test tasks an older JDK.
        buildFile.afterwards(() -> simulated.configure(task -> WorldsTest.selectJdk(task, project)));
    }

    /** By what the project asks for, since Gradle looks for installed JDKs as late as it can. */
    private static boolean isOnJdk(Project project) {
        return requestedJdk(project).canCompileOrRun(JDK);
    }

    /** Returns the project's JDK if worlds can run on it, and otherwise the oldest one that they can. */
    static JavaLanguageVersion jdkOfWorlds(Project project) {
        return isOnJdk(project) ? requestedJdk(project) : JDK;
    }

    private static JavaLanguageVersion requestedJdk(Project project) {
        return project.getExtensions().getByType(JavaPluginExtension.class).getToolchain().getLanguageVersion()
                .getOrElse(JavaLanguageVersion.of(JavaVersion.current().getMajorVersion()));
    }

    /** A failure is a report, and what a sweep has done is what it prints. */
    static void report(Test task) {
        task.getTestLogging().setExceptionFormat(TestExceptionFormat.FULL);
        task.getTestLogging().setShowStandardStreams(true);
    }
}

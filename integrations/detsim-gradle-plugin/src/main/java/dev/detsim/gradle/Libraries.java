package dev.detsim.gradle;

import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.Dependency;
import org.gradle.api.attributes.Attribute;
import org.gradle.api.attributes.java.TargetJvmVersion;
import org.gradle.api.file.FileCollection;
import org.gradle.api.plugins.JavaPlugin;
import org.gradle.api.tasks.testing.Test;

/** What tests in worlds have on their class path: the project's libraries, detsim, and JUnit in the version that it needs. */
final class Libraries {
    static final ResourceBundle VERSIONS = ResourceBundle.getBundle("dev.detsim.gradle.versions");
    private static final String JUNIT = VERSIONS.getString("junit");
    private static final String VINTAGE = "org.junit.vintage:junit-vintage-engine";
    /** The version that the Vintage engine depends on. It refuses those before 4.12, which some libraries still bring. */
    private static final String JUNIT_4 = "junit:junit:4.13.2";

    private static final String TESTNG_ENGINE = "org.junit.support:testng-engine:1.1.0";
    /** The oldest version that this engine accepts. */
    private static final String TESTNG = "org.testng:testng:6.14.3";
    private final Project project;
    private final Configuration tests;
    private final Configuration usual;
    private final Configuration worlds;

    Libraries(Project project) {
        this.project = project;
        tests = configuration(JavaPlugin.TEST_IMPLEMENTATION_CONFIGURATION_NAME);
        usual = configuration(JavaPlugin.TEST_RUNTIME_CLASSPATH_CONFIGURATION_NAME);
        worlds = project.getConfigurations().create("detsimRuntimeClasspath");
        worlds.setDescription("Runtime class path of simulated tests.");
        worlds.setCanBeConsumed(false);
        worlds.extendsFrom(tests, configuration(JavaPlugin.TEST_RUNTIME_ONLY_CONFIGURATION_NAME));
    }

    private Configuration configuration(String name) {
        return project.getConfigurations().getByName(name);
    }

    /** Adds them, when the build file has said what the project has; also for {@code test}, if that can use them. */
    void add(boolean forTest) {
        usual.getAttributes().keySet().stream()
                .filter(attribute -> !attribute.equals(TargetJvmVersion.TARGET_JVM_VERSION_ATTRIBUTE))
                .forEach(this::take);
        worlds.getAttributes().attribute(TargetJvmVersion.TARGET_JVM_VERSION_ATTRIBUTE,
                DetsimPlugin.jdkOfWorlds(project).asInt());
        worlds.getDependencies().addAll(needed());
        worlds.getDependencyConstraints().add(project.getDependencies().getConstraints().create(JUNIT_4));
        worlds.getDependencyConstraints().add(project.getDependencies().getConstraints().create(TESTNG));
        align(worlds);
        if (forTest) {
            tests.getDependencies().addAll(needed());
            configuration(JavaPlugin.TEST_RUNTIME_ONLY_CONFIGURATION_NAME).getDependencyConstraints()
                    .add(project.getDependencies().getConstraints().create(JUNIT_4));
            align(usual);
            align(configuration(JavaPlugin.TEST_COMPILE_CLASSPATH_CONFIGURATION_NAME));
        }
    }

    /** Which variant of a library is wanted, as Kotlin's plugin says it. */
    private <T> void take(Attribute<T> attribute) {
        // Reading any attribute makes Gradle look for the toolchain, which may be missing and not needed.
        worlds.getAttributes().attributeProvider(attribute,
                project.provider(() -> usual.getAttributes().getAttribute(attribute)));
    }

    private List<Dependency> needed() {
        var all = project.getDependencies();
        var junit4 = tests.getDependencies().stream().anyMatch(one -> "junit".equals(one.getGroup()));
        return Stream.concat(
                Stream.of(all.platform("org.junit:junit-bom:" + JUNIT),
                        all.create("dev.detsim:detsim-junit:" + VERSIONS.getString("detsim")),
                        all.create("dev.detsim:detsim-check:" + VERSIONS.getString("detsim")),
                        all.create("org.junit.jupiter:junit-jupiter"),
                        all.create("org.junit.platform:junit-platform-launcher")),
                junit4 ? Stream.of(all.create(VINTAGE)) : Stream.of()).toList();
    }

    /** Returns the jar of the Vintage engine alone, for class paths that get JUnit 4 in another way than by {@code testImplementation}. */
    FileCollection vintage() {
        return project.getConfigurations()
                .detachedConfiguration(project.getDependencies().create(VINTAGE + ":" + JUNIT)).setTransitive(false);
    }

    /** Where another plugin sets the version of all of JUnit, as Spring's does, the last rule holds. */
    private static void align(Configuration path) {
        path.getResolutionStrategy().eachDependency(one -> {
            if (one.getRequested().getGroup().startsWith("org.junit") && !one.getTarget().equals(one.getRequested())) {
                one.useVersion(JUNIT);
            }
        });
    }

    /** The class path of {@code test} with these libraries for its own. */
    FileCollection replacedIn(Test test) {
        var engine = project.getConfigurations().detachedConfiguration(project.getDependencies().create(TESTNG_ENGINE))
                .setTransitive(false);
        return project.files((Callable<Object>) () -> test.getClasspath().minus(usual), worlds,
                ServerModules.neededBy(worlds, project),
                (Callable<Object>) () -> Frameworks.canSimulateTestNg(test) ? engine : List.of());
    }

    /** Appends the modules for the project's containers to the class path of {@code test}. */
    void addServers(Test test) {
        test.setClasspath(test.getClasspath().plus(ServerModules.neededBy(usual, project)));
    }
}

package dev.detsim.gradle;

import dev.detsim.runner.common.plugin.JUnitRelease;
import dev.detsim.runner.common.plugin.Library;
import dev.detsim.runner.common.plugin.Upgrade;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.DependencyResolveDetails;
import org.gradle.api.artifacts.DependencySet;
import org.gradle.api.attributes.Attribute;
import org.gradle.api.plugins.JavaPlugin;

/** Adds detsim and JUnit to a project's test dependencies, so that its tests can contain simulations. */
final class TestDependencies {
    /** The version that the Vintage engine depends on. It refuses those before 4.12, which some libraries still bring. */
    private static final String JUNIT_4 = "junit:junit:4.13.2";
    private static final String JUNIT_BOM = "org.junit:junit-bom";

    private final Project project;
    private final Configuration usual;
    /** The project's test dependencies without the additions. */
    private final Configuration declared;

    TestDependencies(Project project) {
        this.project = project;
        usual = configuration(JavaPlugin.TEST_RUNTIME_CLASSPATH_CONFIGURATION_NAME);
        declared = project.getConfigurations().create("detsimProjectClasspath");
        declared.setDescription("The project's test libraries without detsim's additions.");
        declared.setCanBeConsumed(false);
        usual.getAttributes().keySet().forEach(this::copyAttribute);
        declared.withDependencies(all -> {
            all.addAll(usual.getAllDependencies());
            declared.getDependencyConstraints().addAll(usual.getAllDependencyConstraints());
        });
        configuration(JavaPlugin.TEST_IMPLEMENTATION_CONFIGURATION_NAME).withDependencies(this::addTo);
        configuration(JavaPlugin.TEST_RUNTIME_ONLY_CONFIGURATION_NAME).getDependencyConstraints()
                .add(project.getDependencies().getConstraints().create(JUNIT_4));
        usual.getResolutionStrategy().eachDependency(TestDependencies::raise);
        configuration(JavaPlugin.TEST_COMPILE_CLASSPATH_CONFIGURATION_NAME).getResolutionStrategy()
                .eachDependency(TestDependencies::raise);
    }

    private Configuration configuration(String name) {
        return project.getConfigurations().getByName(name);
    }

    private <T> void copyAttribute(Attribute<T> attribute) {
        // Reading any attribute makes Gradle look for the toolchain, which may be missing and not needed.
        declared.getAttributes().attributeProvider(attribute,
                project.provider(() -> usual.getAttributes().getAttribute(attribute)));
    }

    private void addTo(DependencySet tests) {
        var junit = ownJUnit().map(JUnitRelease::supported)
                .orElse(new JUnitRelease(Libraries.VERSIONS.getString("junit")));
        ownJUnit().filter(own -> !own.equals(junit)).ifPresent(own -> project.getLogger()
                .lifecycle("detsim: Upgraded for the tests of {}: {}", project.getDisplayName(),
                        Upgrade.JUNIT.describe(own.version(), junit.version())));
        var all = project.getDependencies();
        if (tests.stream().anyMatch(one -> "junit".equals(one.getGroup()))) {
            tests.add(all.create(junit.module("junit-vintage-engine").toString()));
        }
        tests.add(all.platform(JUNIT_BOM + ":" + junit.version()));
        tests.add(all.create(junit.module("junit-jupiter").toString()));
        tests.add(all.create(junit.module("junit-platform-launcher").toString()));
        Libraries.DETSIM.forEach(module -> tests.add(all.create(module)));
    }

    private Optional<JUnitRelease> ownJUnit() {
        return JUnitRelease.newestOf(Libraries.modules(declared));
    }

    /** Returns the project's modules of JUnit if they are too old, and otherwise none. */
    List<Library> replacedJUnit() {
        return ownJUnit().filter(own -> !own.equals(own.supported())).isEmpty() ? List.of()
                : Libraries.modules(declared).stream().filter(Upgrade.JUNIT::covers).toList();
    }

    /** Where another plugin sets the version of JUnit, as Spring's does, the last rule holds. It also overrides an enforced platform. */
    private static void raise(DependencyResolveDetails dependency) {
        var target = dependency.getTarget();
        var library = new Library(target.getGroup(), target.getName(), Objects.toString(target.getVersion(), ""));
        if (library.module().equals(JUNIT_BOM)) {
            Upgrade.JUNIT.replacementOf(library.version()).ifPresent(dependency::useVersion);
        }
        JUnitRelease.newestOf(List.of(library)).filter(own -> !own.equals(own.supported()))
                .ifPresent(own -> dependency.useVersion(own.supported().module(library.artifact()).version()));
    }
}

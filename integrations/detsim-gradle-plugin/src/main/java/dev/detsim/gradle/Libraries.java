package dev.detsim.gradle;

import dev.detsim.runner.common.plugin.JUnitRelease;
import dev.detsim.runner.common.plugin.Library;
import dev.detsim.runner.common.plugin.LibraryChanges;
import dev.detsim.runner.common.plugin.ServerModules;
import dev.detsim.runner.common.plugin.Upgrade;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.Dependency;
import org.gradle.api.artifacts.component.ComponentIdentifier;
import org.gradle.api.artifacts.component.ModuleComponentIdentifier;
import org.gradle.api.file.FileCollection;
import org.gradle.api.plugins.JavaPlugin;
import org.gradle.api.tasks.testing.Test;
import org.jspecify.annotations.Nullable;

/**
 * The class path of simulated tests. It starts from the jars that the project has resolved, and exchanges single jars. A second resolution
 * could change other versions, and the project's rules could forbid an upgrade.
 */
final class Libraries {
    static final ResourceBundle VERSIONS = ResourceBundle.getBundle("dev.detsim.gradle.versions");
    static final List<String> DETSIM = Stream.of("detsim-junit", "detsim-check")
            .map(module -> "dev.detsim:" + module + ":" + VERSIONS.getString("detsim")).toList();
    static final String TESTNG_ENGINE = "org.junit.support:testng-engine:1.1.0";

    private final Project project;
    private final Configuration usual;
    private final Configuration detsim;
    private Optional<TestDependencies> ofTest = Optional.empty();
    private @Nullable LibraryChanges changes;

    Libraries(Project project) {
        this.project = project;
        usual = project.getConfigurations().getByName(JavaPlugin.TEST_RUNTIME_CLASSPATH_CONFIGURATION_NAME);
        var declared = project.getConfigurations().create("detsimRuntimeClasspath");
        declared.setDescription("The libraries that simulated tests need besides the project's.");
        declared.setCanBeConsumed(false);
        DETSIM.forEach(module -> project.getDependencies().add(declared.getName(), module));
        // Detached, so that the project's rules for all configurations do not apply, such as strict locking or a ban on snapshots.
        detsim = project.getConfigurations().detachedConfiguration()
                .withDependencies(all -> all.addAll(declared.getAllDependencies()));
    }

    /** Adds detsim to the project's own test dependencies. */
    void addToTest() {
        ofTest = Optional.of(new TestDependencies(project));
    }

    /** Resolves a configuration's graph, and returns its external modules. */
    static List<Library> modules(Configuration path) {
        return path.getIncoming().getResolutionResult().getAllComponents().stream()
                .flatMap(component -> library(component.getId()).stream()).toList();
    }

    private static Optional<Library> library(ComponentIdentifier component) {
        return component instanceof ModuleComponentIdentifier id
                ? Optional.of(new Library(id.getGroup(), id.getModule(), id.getVersion())) : Optional.empty();
    }

    /** Returns the changes to the project's libraries. The first call resolves them. */
    LibraryChanges changes() {
        if (changes == null) {
            var modules = new ArrayList<>(modules(usual));
            ofTest.map(TestDependencies::replacedJUnit).filter(own -> !own.isEmpty()).ifPresent(own -> {
                modules.removeIf(Upgrade.JUNIT::covers);
                modules.addAll(own);
            });
            changes = new LibraryChanges(modules);
        }
        return changes;
    }

    /** Returns the class path of {@code detsimTest}. */
    FileCollection replacedIn(Test test) {
        var replaced = part(usual, library -> changes().replaced().containsKey(library));
        var engine = jars(() -> Frameworks.usesTestNg(test) && !Frameworks.hasTestNgSuite(test) ? List.of(TESTNG_ENGINE)
                : List.of());
        return project.files((Callable<Object>) () -> test.getClasspath().minus(replaced), brought(), engine);
    }

    /** Returns the jars of {@code detsimTest} that a run with the project's own libraries does not use. */
    FileCollection brought() {
        var upgrades = jars(() -> concat(changes().replaced().values(), changes().added()));
        var lacking = part(detsim, library -> concat(modules(usual), changes().added()).stream()
                .noneMatch(present -> present.module().equals(library.module())));
        return project.files(upgrades, lacking, serverModules(usual, project));
    }

    /** Returns the jars that such a run uses instead. One that cannot be resolved is left out, because only a comparison needs it. */
    FileCollection restored() {
        return jars(() -> concat(changes().replaced().keySet(), changes().addedForOwnJUnit())).getIncoming()
                .artifactView(view -> view.setLenient(true)).getFiles();
    }

    /** Returns the jar of the Vintage engine, for class paths that get JUnit 4 in another way than as a dependency. */
    FileCollection vintage() {
        return jars(() -> List.of(junit().module("junit-vintage-engine")));
    }

    private JUnitRelease junit() {
        return changes().junit();
    }

    /** Returns the version of JaCoCo's agent, if the project has one that needs an upgrade. */
    Optional<String> oldJacoco() {
        return Stream.ofNullable(project.getConfigurations().findByName("jacocoAgent"))
                .flatMap(agent -> modules(agent).stream()).filter(Upgrade.JACOCO::covers).map(Library::version)
                .filter(version -> Upgrade.JACOCO.replacementOf(version).isPresent()).findFirst();
    }

    /** Returns the agent that replaces {@link #oldJacoco}, if there is one. */
    FileCollection newJacoco() {
        return jars(() -> oldJacoco().flatMap(Upgrade.JACOCO::replacementOf)
                .map(version -> "org.jacoco:org.jacoco.agent:" + version + ":runtime").stream().toList());
    }

    /** Appends the modules for the project's containers to the class path of {@code test}. */
    void addServers(Test test) {
        test.setClasspath(test.getClasspath().plus(serverModules(usual, project)));
    }

    /** Returns the jars with these coordinates, without their dependencies. The coordinates are read when the jars are needed. */
    private Configuration jars(Supplier<List<?>> coordinates) {
        return project.getConfigurations().detachedConfiguration().setTransitive(false)
                .withDependencies(all -> coordinates.get()
                        .forEach(library -> all.add(project.getDependencies().create(library.toString()))));
    }

    private FileCollection part(Configuration path, Predicate<Library> isWanted) {
        return project.files((Callable<Object>) () -> {
            var wanted = modules(path).stream().filter(isWanted).toList();
            return path.getIncoming()
                    .artifactView(view -> view.componentFilter(id -> library(id).filter(wanted::contains).isPresent()))
                    .getFiles();
        });
    }

    private static List<Library> concat(Collection<Library> some, Collection<Library> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    /** Returns the server modules that a class path lacks. If one is not installed, the tests that need it say so when they run. */
    private static FileCollection serverModules(Configuration path, Project project) {
        return project.files((Callable<Object>) () -> {
            var missing = ServerModules.missing(modules(path).stream().map(Library::module).toList(), VERSIONS,
                    System.getProperty("os.name"), System.getProperty("os.arch"));
            var dependencies = missing.stream().map(project.getDependencies()::create).toArray(Dependency[]::new);
            return project.getConfigurations().detachedConfiguration(dependencies).getIncoming()
                    .artifactView(view -> view.setLenient(true)).getFiles();
        });
    }
}

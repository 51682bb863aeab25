package dev.detsim.runner.common.plugin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The fewest changes to a project's test libraries with which detsim can run its tests. */
public final class LibraryChanges {
    private static final String JUNIT_4 = "junit:junit";
    private static final String JUPITER_API = "org.junit.jupiter:junit-jupiter-api";
    private static final Library OPENTEST4J = new Library("org.opentest4j", "opentest4j", "1.3.0");
    private static final Library HAMCREST = new Library("org.hamcrest", "hamcrest-core", "1.3");
    private static final Set<String> REMOVED_IN_JUNIT_6 =
            Set.of("junit-platform-runner", "junit-platform-jfr", "junit-platform-suite-commons");

    private final Map<String, Library> project = new LinkedHashMap<>();
    private final Map<Library, Library> replaced = new LinkedHashMap<>();
    private final List<Library> added = new ArrayList<>();
    private final JUnitRelease junit;

    /** Finds the changes for a project's resolved test libraries. */
    public LibraryChanges(Collection<Library> libraries) {
        libraries.forEach(library -> project.put(library.module(), library));
        junit = JUnitRelease.newestOf(libraries).map(JUnitRelease::supported)
                .orElse(new JUnitRelease(Upgrade.JUNIT.replacement()));
        libraries.forEach(own -> replacementOf(own).filter(other -> !other.equals(own))
                .ifPresent(other -> replaced.put(own, other)));
        // The Platform is useless without its launcher, and detsim's own engine builds on Jupiter.
        Stream.of("junit-platform-commons", "junit-platform-engine", "junit-platform-launcher", "junit-jupiter-api",
                "junit-jupiter-engine").map(junit::module).forEach(this::require);
        require(OPENTEST4J);
        if (project.containsKey(JUNIT_4)) {
            require(junit.module("junit-vintage-engine"));
            if (replaced.containsKey(project.get(JUNIT_4))) {
                require(HAMCREST);
            }
        }
    }

    private Optional<Library> replacementOf(Library own) {
        return Upgrade.of(own).flatMap(row -> switch (row) {
            case JUNIT -> Optional.of(junit.module(own.artifact())).filter(
                    any -> junit.version().startsWith("5.") || !REMOVED_IN_JUNIT_6.contains(own.artifact()));
            case JACOCO -> Optional.empty();
            default -> row.replacementOf(own.version()).map(own::at);
        });
    }

    private void require(Library needed) {
        var own = project.get(needed.module());
        if (own == null) {
            added.add(needed);
        } else if (Library.compare(own.version(), needed.version()) < 0) {
            replaced.put(own, needed);
        }
    }

    /** Returns the release of JUnit that the tests run on. */
    public JUnitRelease junit() {
        return junit;
    }

    /** Returns the project's libraries that are replaced, each with its replacement. */
    public Map<Library, Library> replaced() {
        return new LinkedHashMap<>(replaced);
    }

    /** Returns the libraries that the project lacks. They need no further dependencies. */
    public List<Library> added() {
        return List.copyOf(added);
    }

    /** Returns the added libraries in the versions that can run the tests on the project's own JUnit, without simulation. */
    public List<Library> addedForOwnJUnit() {
        var own = Optional.ofNullable(project.get("org.junit.platform:junit-platform-engine")).map(JUnitRelease::of)
                .or(() -> JUnitRelease.newestOf(project.values())).orElse(junit);
        return added.stream()
                .filter(library -> project.containsKey(JUPITER_API) || !library.group().equals("org.junit.jupiter"))
                .map(library -> Upgrade.JUNIT.covers(library) ? own.module(library.artifact()) : library).toList();
    }

    /** Returns one text for each replaced library, or family of libraries. */
    public List<String> descriptions() {
        return replaced.entrySet().stream().map(change -> describe(change.getKey(), change.getValue())).distinct()
                .sorted().toList();
    }

    /** Returns a text such as {@code JUnit 5.8.2 to 5.10.5}. */
    public static String describe(Library own, Library other) {
        if (Upgrade.JUNIT.covers(own)) {
            return Upgrade.JUNIT.describe(JUnitRelease.of(own).version(), JUnitRelease.of(other).version());
        }
        return Upgrade.of(own).map(row -> row.describe(own.version(), other.version()))
                .orElse(own.artifact() + " " + own.version() + " to " + other.version());
    }
}

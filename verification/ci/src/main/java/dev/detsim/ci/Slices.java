package dev.detsim.ci;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Assigns each test class to the gate or to exactly one slice, as {@code .ci/slices} says. */
final class Slices {
    static final String GATE = "gate";
    static final String FILE = ".ci/slices";
    private static final String WHOLE_MODULE = "*";
    private static final Set<String> RESERVED = Set.of(Planner.ALL, Planner.CHANGED);

    /** The gate or slice of each module directory and class ID that has a line. */
    private final Map<String, String> assigned = new LinkedHashMap<>();

    /** Reads the file. Fails if a line names nothing or repeats another, or if no line covers a class. */
    Slices(Path root, List<TestClass> classes) {
        for (var row : TextFiles.rows(root.resolve(FILE), "SLICE", "MODULE", "CLASS")) {
            String subject = subject(row, classes);
            if (RESERVED.contains(row.get(0))) {
                throw new CiException("%s has a slice [%s], which is a reserved name. Choose another".formatted(FILE,
                        row.get(0)));
            }
            if (assigned.put(subject, row.get(0)) != null) {
                throw new CiException(
                        "%s has two lines for [%s]: expected one. Delete the other".formatted(FILE, subject));
            }
        }
        classes.forEach(this::of);
        if (rotating().isEmpty()) {
            throw new CiException("%s has no slice besides the gate: expected at least one".formatted(FILE));
        }
    }

    private static String subject(List<String> row, List<TestClass> classes) {
        String module = row.get(1);
        String name = row.get(2);
        List<String> named = classes.stream().filter(type -> type.module().equals(module))
                .filter(type -> name.equals(WHOLE_MODULE)
                        || TestClass.isNamed(type.name(), name) && type.hasSlowTests())
                .map(type -> name.equals(WHOLE_MODULE) ? module : type.id()).distinct().toList();
        if (named.size() != 1) {
            throw new CiException(
                    ("the line [%s] of %s matches %s: expected a module with tests, and either * or one of its"
                            + " classes with slow tests. Correct or delete the line").formatted(String.join(" ", row),
                                    FILE,
                                    named.isEmpty() ? "nothing" : named));
        }
        return named.get(0);
    }

    /** Returns the names of the slices, in the order of their turns. */
    List<String> rotating() {
        return assigned.values().stream().distinct().filter(name -> !name.equals(GATE)).toList();
    }

    /** Returns the gate or the slice that runs the slow tests of a class. A line for the class overrides the line for its module. */
    String of(TestClass type) {
        String name = assigned.getOrDefault(type.id(), assigned.get(type.module()));
        if (name == null) {
            throw new CiException("[%s] is in no slice. Add a line for the module [%s] to %s".formatted(type.name(),
                    type.module(), FILE));
        }
        return name;
    }
}

package dev.detsim.ci;

import java.nio.file.Path;
import java.util.List;

/** The classes whose slow tests a run executes. {@code .ci/run} builds Maven's arguments from its file. */
record Plan(List<Entry> entries) {
    /**
     * A selected class.
     *
     * @param part the gate, a slice, or {@link Planner#CHANGED}
     * @param id   see {@link TestClass#id}
     */
    record Entry(String part, String id) {
    }

    static Plan read(Path file) {
        return new Plan(TextFiles.rows(file, "PART", "MODULE:CLASS").stream()
                .map(row -> new Entry(row.get(0), row.get(1))).toList());
    }

    void write(Path file) {
        TextFiles.write(file, entries.stream().map(entry -> entry.part + " " + entry.id));
    }

    List<String> parts() {
        return entries.stream().map(Entry::part).distinct().sorted().toList();
    }

    List<String> ids(String part) {
        return entries.stream().filter(entry -> entry.part.equals(part)).map(Entry::id).toList();
    }

    boolean selects(TestClass type) {
        return entries.stream().anyMatch(entry -> entry.id.equals(type.id()));
    }
}

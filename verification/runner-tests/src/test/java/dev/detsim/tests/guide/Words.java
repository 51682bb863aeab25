package dev.detsim.tests.guide;

import dev.detsim.api.Detsim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

final class Words {
    static final List<String> ALL = load();

    private Words() {
    }

    private static List<String> load() {
        try {
            return Detsim.escape("load the words",
                    () -> List.copyOf(Files.readAllLines(Path.of("src/test/resources/words.txt"))));
        } catch (Exception e) {
            throw new IllegalStateException("cannot load the words", e);
        }
    }
}

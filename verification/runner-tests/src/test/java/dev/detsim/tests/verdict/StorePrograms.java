package dev.detsim.tests.verdict;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Main code whose bugs share a place or a method name. {@link Triggers#isEdited} adds the second bug of each kind. */
final class StorePrograms {
    private byte @Nullable [] data;
    private int hits;

    void load(Path file) {
        try {
            data = Files.readAllBytes(file);
        } catch (IOException e) {
            System.out.println("skipped");
        }
    }

    @SuppressWarnings("NullAway") // That is the bug.
    int size() {
        return data.length;
    }

    int loadAndSize(Path file) {
        load(file);
        return size();
    }

    static int loadOrSpin(Path file) {
        try {
            return Files.readAllBytes(file).length;
        } catch (IOException e) {
            long odd = 1;
            while (odd != 0) {
                odd = odd * 3 | 1;
            }
            return 0;
        }
    }

    static void save(File file, String text) throws IOException {
        var out = new FileOutputStream(file);
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.close();
    }

    static void save(File file, int value) throws IOException {
        var out = new FileOutputStream(file);
        try {
            out.write(value);
        } catch (IOException e) {
            if (!Triggers.isEdited()) {
                out.close();
            }
            throw e;
        }
        out.close();
    }

    void hit() {
        int before = hits;
        hits = Triggers.isEdited() ? before : before + 1;
    }

    int hits() {
        return hits;
    }
}

package dev.detsim.ci;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads and writes the text files of CI. */
final class TextFiles {
    private TextFiles() {
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the rows of a table whose columns are separated by white space. A {@code #} at the start of a word begins a comment. */
    static List<List<String>> rows(Path file, String... columns) {
        return read(file).lines().map(line -> line.replaceFirst("(^|\\s)#.*", "").strip())
                .filter(line -> !line.isEmpty()).map(line -> {
                    List<String> row = List.of(line.split("\\s+"));
                    if (row.size() != columns.length) {
                        throw new CiException("%s has the line [%s]: expected %s".formatted(file, line,
                                String.join(" ", columns)));
                    }
                    return row;
                }).toList();
    }

    static void write(Path file, Stream<String> lines) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines.toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns all files below a directory, sorted. A directory that does not exist has none. */
    static List<Path> below(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

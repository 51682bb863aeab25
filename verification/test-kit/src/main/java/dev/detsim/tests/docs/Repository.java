package dev.detsim.tests.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The files of this repository. */
public final class Repository {
    /** The folder of the root pom. */
    public static final Path ROOT = root();

    /** Folders of tools, whose files come and go. */
    private static final Set<String> MADE = Set.of("target", ".git", ".detsim", ".idea");

    private Repository() {
    }

    /** This class is in a jar or directory in {@code verification/test-kit/target}. */
    private static Path root() {
        var location = Repository.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(location.toString())).resolve("../../../..").normalize();
    }

    /** The text of a file, by its path from the root. */
    public static String text(String path) {
        return text(ROOT.resolve(path));
    }

    /** The text of a file. */
    public static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The sources of all modules, in the order of their paths. */
    public static List<Path> sources() {
        return files().filter(file -> file.toString().endsWith(".java")).toList();
    }

    /** Everything that is written by hand: sources, build files and documents, in the order of their paths. */
    public static Stream<Path> files() {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return MADE.contains(String.valueOf(directory.getFileName())) ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    files.add(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files.stream().filter(Repository::isWritten).sorted();
    }

    private static boolean isWritten(Path file) {
        return ROOT.relativize(file).toString()
                .matches(".*\\.(java|md|xml|txt|properties|yml)|LICENSE|\\.ci/.*|.*/bin/[^/]*");
    }
}

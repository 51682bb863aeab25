package dev.detsim.junit.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.reporting.FileEntry;

/**
 * A copy of a file or directory that a test has published. The original is on a simulated disk, which ends with its world.
 *
 * @param parts the file or directory itself, followed by everything in it
 */
record Attachment(List<Part> parts, Optional<String> mediaType) {
    /**
     * One file or directory.
     *
     * @param path    relative to the test's output directory
     * @param content one character for each byte, so that the results of two seeds can be equal; empty for a directory
     */
    record Part(String path, Optional<String> content) {
    }

    /** Reads what an entry refers to. */
    static Attachment of(FileEntry entry) {
        Path top = entry.getPath().toAbsolutePath().normalize();
        var parts = new ArrayList<Part>();
        try (var paths = Files.walk(top, FileVisitOption.FOLLOW_LINKS)) {
            for (Path path : paths.filter(Files::exists).sorted().toList()) {
                parts.add(new Part(requireNonNull(top.getParent()).relativize(path).toString(),
                        Files.isDirectory(path) ? Optional.empty() : Optional.of(Files.readString(path, ISO_8859_1))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the published file [" + top + "]", e);
        }
        return new Attachment(parts, entry.getMediaType());
    }

    /** Writes it into the output directory that the build has chosen for a test, and returns its entry. */
    FileEntry write(ExecutionRequest request, TestDescriptor test) throws IOException {
        Path directory = outputDirectory(request, test).toAbsolutePath().normalize();
        for (Part part : parts) {
            Path path = directory.resolve(part.path()).normalize();
            if (!path.startsWith(directory)) {
                throw new IOException(
                        "a stored result has the file [%s]: expected a path in the test's output directory"
                                .formatted(part.path()));
            } else if (part.content().isPresent()) {
                Files.writeString(path, part.content().get(), ISO_8859_1);
            } else {
                Files.createDirectories(path);
            }
        }
        return FileEntry.from(directory.resolve(parts.getFirst().path()), mediaType.orElse(null));
    }

    /** JUnit 5.14 has renamed the method and its type. */
    private static Path outputDirectory(ExecutionRequest request, TestDescriptor test) {
        var getter = ReflectionSupport.findMethod(ExecutionRequest.class, "getOutputDirectoryCreator")
                .or(() -> ReflectionSupport.findMethod(ExecutionRequest.class, "getOutputDirectoryProvider"))
                .orElseThrow();
        var create = ReflectionSupport.findMethod(getter.getReturnType(), "createOutputDirectory", TestDescriptor.class)
                .orElseThrow();
        return (Path) requireNonNull(
                ReflectionSupport.invokeMethod(create, ReflectionSupport.invokeMethod(getter, request), test));
    }
}

package dev.detsim.runner.plan;

import dev.detsim.core.plan.EditedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A temporary file for the plan of a run, which is deleted when it is closed. */
public final class PlanFile implements AutoCloseable {
    private static final String MISSING =
            "detsim.plan [%s]: expected a plan file, but %s does not exist; create one with detsim.planTo";
    private static final String UNREADABLE =
            "detsim.plan [%s]: expected a readable plan file; check the path and its permissions";

    private final Path path;

    public PlanFile() {
        try {
            path = Files.createTempFile("detsim", ".plan");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String name() {
        return path.toString();
    }

    /** What a run has written to a file. */
    public static String read(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void write(String file, String plan) {
        try {
            Files.writeString(Path.of(file), plan);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The text of the plan that a user names. */
    public static String given(Path file) {
        try {
            return EditedText.read(file);
        } catch (NoSuchFileException e) {
            throw new UncheckedIOException(MISSING.formatted(file, file.toAbsolutePath()), e);
        } catch (IOException e) {
            throw new UncheckedIOException(UNREADABLE.formatted(file), e);
        }
    }

    @Override
    public void close() {
        try {
            Files.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

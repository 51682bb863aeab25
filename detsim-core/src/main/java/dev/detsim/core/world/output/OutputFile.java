package dev.detsim.core.world.output;

import dev.detsim.core.trace.Printed;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A real file that gets what the nodes of many runs print, one run after the other. */
public final class OutputFile {
    private OutputFile() {
    }

    /** In one piece: other worlds write there, too. */
    public static synchronized void add(Path file, long seed, List<Printed> pieces) {
        try (OutputStream out =
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write("detsim: output of seed %d:%n".formatted(seed).getBytes(StandardCharsets.UTF_8));
            for (Printed piece : pieces) {
                out.write(piece.bytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the run's output to [" + file + "]: expected a writable"
                    + " file", e);
        }
    }
}

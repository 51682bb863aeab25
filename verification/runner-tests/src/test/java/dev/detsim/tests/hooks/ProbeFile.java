package dev.detsim.tests.hooks;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** The file in which probes set their flags. All measured JVMs map it, so a JVM that halts loses nothing. */
public final class ProbeFile {
    private ProbeFile() {
    }

    /** Maps the file for the life of the JVM, and returns its address. The measuring agent calls this method at its start. */
    public static long map(String file) throws IOException {
        try (FileChannel channel = FileChannel.open(Path.of(file), READ, WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size(), Arena.global()).address();
        }
    }
}

package dev.detsim.fs.jdk;

import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.RegularFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files of a disk that were written in its world, for people to look at.
 *
 * @param disk the disk, whose world is over
 */
record WrittenFiles(Disk disk) {
    private static final int CHUNK = 1 << 16;

    /** Writes them to a real directory, under their paths. */
    void copyTo(Path directory) {
        disk.written().forEach((path, file) -> {
            try {
                copy(file, directory.resolve(DetsimWindowsNames.below(path)));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write the simulated file [" + path + "] to [" + directory
                        + "]: expected a writable directory with enough free space", e);
            }
        });
    }

    private static void copy(RegularFile file, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (OutputStream out = Files.newOutputStream(to)) {
            for (long at = 0; at < file.size();) {
                ByteBuffer bytes = ByteBuffer.allocate(CHUNK);
                file.read(at, bytes);
                at += bytes.flip().remaining();
                out.write(bytes.array(), 0, bytes.remaining());
            }
        }
    }
}

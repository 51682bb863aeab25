package dev.detsim.tests.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Looks at real servers from the outside. */
final class Servers {
    private Servers() {
    }

    /** Returns the data directory of a backend, from the arguments of the script that has started its postmaster. */
    static Path directoryOf(long backend) throws IOException {
        long script = ProcessHandle.of(backend).flatMap(ProcessHandle::parent).flatMap(ProcessHandle::parent)
                .orElseThrow().pid();
        Path directory = Path.of(List.of(Files.readString(Path.of("/proc/" + script + "/cmdline")).split("\0")).get(3));
        if (!Files.exists(directory.resolve("PG_VERSION"))) {
            throw new IllegalStateException(directory + " is not a data directory");
        }
        return directory;
    }
}

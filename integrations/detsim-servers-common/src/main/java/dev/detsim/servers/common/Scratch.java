package dev.detsim.servers.common;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** A private temporary directory that is deleted when the JVM ends, even by {@code kill -9}. */
public final class Scratch {
    /** Deletes the directory at the end of its input. It retries while servers are still stopping. */
    private static final String JANITOR = "read -r _; for _ in 1 2 3 4 5 6 7 8 9 10; do rm -rf \"$0\" && break;"
            + " chmod -R u+rwx \"$0\"; sleep 1; done >/dev/null 2>&1";

    private final Path root;
    private final Process janitor;
    private final AtomicInteger directories = new AtomicInteger();

    /** Creates a directory whose name has this prefix. */
    public Scratch(String prefix) throws IOException {
        root = Files.createTempDirectory(prefix).toAbsolutePath();
        try {
            janitor = new ProcessBuilder("setsid", "sh", "-c", JANITOR, root.toString()).start();
        } catch (IOException e) {
            Files.delete(root);
            throw new ServerException("cannot run [setsid], which real servers need: install the package util-linux",
                    e);
        }
    }

    /** Returns the directory. */
    public Path root() {
        return root;
    }

    /** Returns a path in the directory that has not been used yet. */
    public Path newDirectory() {
        return root.resolve(Integer.toString(directories.incrementAndGet()));
    }

    /** Copies a resource of a class to a relative path, and returns the copy. */
    public Path copy(Class<?> owner, String resource, String name) throws IOException {
        try (InputStream in = owner.getResourceAsStream(resource)) {
            Files.copy(in, root.resolve(name));
            return root.resolve(name);
        }
    }

    /** Deletes the directory now. */
    public void delete() throws IOException, InterruptedException {
        janitor.getOutputStream().close();
        janitor.waitFor();
    }
}

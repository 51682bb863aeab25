package dev.detsim.runner.jvm.daemon;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/**
 * A class file of the project, in a directory or in one of its own jars.
 *
 * @param holder the file itself, or its jar
 */
record ProjectClassFile(Path holder, String version, Content content) {
    /** Opens the class file. */
    interface Content {
        InputStream open() throws IOException;
    }

    /** Returns whether the file has been deleted, or written after a time in epoch milliseconds. */
    boolean hasChangedSince(long time) {
        long written = holder.toFile().lastModified();
        return written == 0 || written > time;
    }
}

package dev.detsim.runner.jvm.launch;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Prints what a daemon's JVM and its native code write to their standard streams, which are a file. */
final class DaemonLog {
    private final FileInputStream file;
    private final LastLines last = new LastLines();

    /** Opens the file now, because the daemon deletes it when it ends. */
    DaemonLog(Path path) throws IOException {
        file = new FileInputStream(path.toFile());
    }

    /** Prints the text that has been added since the last call. */
    synchronized void printNew() {
        try {
            if (file.available() > 0) {
                String text = new String(file.readNBytes(file.available()), StandardCharsets.UTF_8);
                text.lines().forEach(last::add);
                // As without a daemon, such text bypasses Gradle's capture of the output of tests.
                (GradleWorker.isThisJvm()
                        ? new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                        : System.err).print(text);
            }
        } catch (IOException e) {
            last.add("cannot read the daemon's log: " + e);
        }
    }

    /** Returns the last lines, for an error message. */
    String last() {
        printNew();
        return last.toString();
    }
}

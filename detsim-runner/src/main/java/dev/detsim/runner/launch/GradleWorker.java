package dev.detsim.runner.launch;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Adapts to a test JVM that Gradle has started. In any other JVM, these methods do nothing. */
public final class GradleWorker {
    /** The task's directory for binary results. Only detsim's Gradle plugin sets this property. */
    private static final String RESULTS = "dev.detsim.gradle.results";
    /** The property by which a build without the plugin declares that its test task is never up to date. */
    private static final String RERUNS = "dev.detsim.gradle.reruns";
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private GradleWorker() {
    }

    /** Returns whether Gradle has started this JVM. */
    public static boolean isThisJvm() {
        return System.getProperty("org.gradle.test.worker") != null;
    }

    /** Prints a line on Gradle's console, which by default shows neither {@code System.err} nor the message of a failure. */
    public static void show(String line) {
        if (isThisJvm() && System.getProperty("detsim.command") == null) {
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8).println(line);
        }
    }

    /** Warns once if Gradle may take the test task for up to date after an environment variable or the corpus has changed. */
    public static void warnIfUntracked() {
        if (System.getProperty(RESULTS) == null && !Boolean.getBoolean(RERUNS) && !HAS_WARNED.getAndSet(true)) {
            show("""
                    detsim: warning: Gradle may skip this task as UP-TO-DATE after an option or a saved plan has changed. \
                    Apply the plugin dev.detsim, or add these lines to the task:
                        outputs.upToDateWhen { false }
                        systemProperty("%s", true)"""
                    .formatted(RERUNS));
        }
    }

    /** Returns a directory that Gradle empties whenever it runs the test task, but not between the JVMs of one such run. */
    static Optional<Path> results() {
        return Optional.ofNullable(System.getProperty(RESULTS)).map(Path::of)
                .or(() -> Optional.ofNullable(System.getProperty("org.gradle.internal.worker.tmpdir")).map(Path::of)
                        .map(Path::getParent).map(GradleWorker::defaultResults))
                .filter(Files::isDirectory);
    }

    /** Maps {@code build/tmp/TASK} to {@code build/test-results/TASK/binary}. */
    private static Path defaultResults(Path temporary) {
        return temporary.resolve("../../test-results").resolve(temporary.getFileName()).resolve("binary").normalize();
    }
}

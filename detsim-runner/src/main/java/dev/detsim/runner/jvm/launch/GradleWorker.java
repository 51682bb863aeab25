package dev.detsim.runner.jvm.launch;

import dev.detsim.core.secret.Secrets;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** Adapts to a test JVM that Gradle has started. In any other JVM, these methods do nothing. */
public final class GradleWorker {
    /** The task's directory for binary results. Only detsim's Gradle plugin sets this property. */
    private static final String RESULTS = "dev.detsim.gradle.results";
    /** The property by which a build without the plugin declares that its test task is never up to date. */
    private static final String RERUNS = "dev.detsim.gradle.reruns";
    /** The properties by which the plugin says that Gradle's console shows {@code System.err}, and the messages of failures. */
    private static final String SHOWS_OUTPUT = "dev.detsim.launch.showsOutput";
    private static final String SHOWS_FAILURES = "dev.detsim.launch.showsFailures";
    private static final Set<Throwable> SHOWN = Collections.newSetFromMap(new WeakHashMap<>());
    /** An option in a sentence. In a reproduce command, it is quoted. */
    private static final Pattern ADVICE = Pattern.compile("(?<![\"'])-Ddetsim\\.(?!share|memory)(\\w+)=");
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private GradleWorker() {
    }

    /** Returns whether Gradle has started this JVM. */
    public static boolean isThisJvm() {
        return System.getProperty("org.gradle.test.worker") != null;
    }

    /** Prints a line on Gradle's console, which by default shows neither {@code System.err} nor the message of a failure. */
    public static void show(String line) {
        if (!Boolean.getBoolean(SHOWS_OUTPUT)) {
            print(Secrets.mask(line));
        }
    }

    /** Prints the whole report of a failure on Gradle's console, unless Gradle shows it or it has been printed. */
    public static synchronized void showFailure(Throwable failure) {
        if (isThisJvm() && !Boolean.getBoolean(SHOWS_FAILURES) && SHOWN.add(failure)) {
            print("detsim: " + textOf(failure));
        }
    }

    /** Returns the masked text of a failure. Masking a relayed report again could break commands that this JVM does not know. */
    static String textOf(Throwable failure) {
        if (failure instanceof AssertionError) {
            return RelayedThrowable.isRelayed(failure) ? failure.toString() : Secrets.mask(failure.toString());
        }
        return Secrets.mask(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }

    private static void print(String line) {
        if (isThisJvm()) {
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                    .println(System.getProperty(RESULTS) == null ? withVariables(line) : line);
        }
    }

    /** Rewrites advice such as {@code -Ddetsim.seeds=2}. Without the plugin, only environment variables are sure to reach the tests. */
    static String withVariables(String text) {
        var advice = ADVICE.matcher(text);
        return !advice.find() ? text : advice.replaceAll(
                found -> "DETSIM_" + found.group(1).replaceAll("(?=[A-Z])", "_").toUpperCase(Locale.ROOT) + "=")
                + "\nUnder Gradle, set these options as environment variables, as in: env DETSIM_SEEDS=2 gradle test --rerun";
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

package dev.detsim.runner.finding;

import dev.detsim.EscapeError;
import dev.detsim.agent.ClassFileReader;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.runner.sweep.FailureKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.util.Optional;
import java.util.jar.JarFile;

/**
 * Finds the native code for want of which a test has failed. A node has none: a library that can do without goes on, and any other
 * throws an {@code UnsatisfiedLinkError}, or fails earlier, when it starts a program to learn which file suits the machine.
 */
public final class NativeCode {
    /** Also in the message of what the JVM throws when a class is used that has failed with it before. */
    private static final String UNLINKED = UnsatisfiedLinkError.class.getName();
    private static final String TEXT = "the native code of ";

    private NativeCode() {
    }

    /** What a failure is about, in words, if that is native code; {@code loader} has the classes of the test. */
    public static Optional<String> neededBy(Throwable failure, ClassLoader loader) {
        return failure instanceof EscapeError
                ? caller(failure).flatMap(type -> jar(type, loader)).filter(NativeCode::hasLibraries)
                        .map(NativeCode::of)
                : unlinked(failure).map(cause -> caller(cause)
                        .map(type -> jar(type, loader).map(NativeCode::of).orElse(TEXT + type)).orElse("native code"));
    }

    private static Optional<String> caller(Throwable thrown) {
        return Frames.origin(thrown).map(StackTraceElement::getClassName);
    }

    private static Optional<Throwable> unlinked(Throwable failure) {
        return CauseChain.of(failure)
                .filter(cause -> FailureKind.of(cause) == FailureKind.UNSATISFIED_LINK
                        || String.valueOf(cause.getMessage()).contains(UNLINKED))
                .findFirst();
    }

    /** The jar that a class comes from; empty if it is in a directory. */
    private static Optional<JarFile> jar(String type, ClassLoader loader) {
        var file = ClassFileReader.locate(loader, type);
        try {
            return file != null && file.openConnection() instanceof JarURLConnection connection
                    ? Optional.of(connection.getJarFile()) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasLibraries(JarFile jar) {
        return jar.stream().anyMatch(entry -> entry.getName().endsWith(".so"));
    }

    private static String of(JarFile jar) {
        return TEXT + jar.getName().replaceFirst("^.*/", "");
    }
}

package dev.detsim.runner.jvm;

import dev.detsim.runner.jvm.launch.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The build that has started this JVM, perhaps as one of several.
 *
 * @param start when it began; empty if nobody knows
 */
public record Build(Optional<Instant> start) {
    /** The main class of Maven. Other tools leave a JVM running that knows nothing of where a build begins. */
    private static final String MAVEN = "org.codehaus.plexus.classworlds.launcher.Launcher";

    /** In the folder where a build begins, and with Maven in each module. */
    private static final List<String> FILES =
            List.of("pom.xml", "settings.gradle.kts", "settings.gradle", "settings.gradle.dcl");

    /** The one around this JVM. */
    public static Build around() {
        return new Build(Stream.iterate(Optional.of(ProcessHandle.current()), Optional::isPresent,
                process -> process.flatMap(
                        one -> one.equals(ProcessHandle.current()) ? TestJvm.parent() : one.parent()))
                .flatMap(Optional::stream).map(ProcessHandle::info)
                .filter(info -> info.arguments().map(List::of).orElse(List.of()).contains(MAVEN))
                .flatMap(info -> info.startInstant().stream()).findFirst());
    }

    /** The folder of a module, from that where the build begins. */
    public static String module(Path folder) {
        var root = Stream.iterate(folder, one -> one != null, Path::getParent)
                .filter(one -> FILES.stream().anyMatch(file -> Files.exists(one.resolve(file))))
                .reduce((_, above) -> above).orElse(folder);
        return folder.equals(root) ? "." : root.relativize(folder).toString();
    }

    /** Whether another JVM of this build has written something to the file. */
    public boolean hasWritten(Path file) {
        return start.filter(began -> !changed(file).isBefore(began)).isPresent();
    }

    private static Instant changed(Path file) {
        try {
            return !Files.isRegularFile(file) || Files.size(file) == 0 ? Instant.MIN
                    : Files.getLastModifiedTime(file).toInstant();
        } catch (IOException notThere) {
            return Instant.MIN;
        }
    }
}

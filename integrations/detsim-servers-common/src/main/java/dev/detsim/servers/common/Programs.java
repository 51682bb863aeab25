package dev.detsim.servers.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.agent.option.OptionLookup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and runs the programs of the real machine. Call it outside the simulation. */
public final class Programs {
    private Programs() {
    }

    /** Returns a system property such as {@code detsim.postgres}, or else its environment variable, or else an empty string. */
    public static String option(String property) {
        String value = OptionLookup.find(System.getProperties(), property);
        return value != null ? value : OptionLookup.text(System.getenv(), property);
    }

    /** Splits a list of paths in the form of the variable {@code PATH}. */
    public static List<Path> split(String paths) {
        return Stream.of(paths.split(File.pathSeparator)).filter(path -> !path.isEmpty()).map(Path::of).toList();
    }

    /** Returns the directories of the variable {@code PATH}. */
    public static List<Path> searchPath() {
        return split(System.getenv().getOrDefault("PATH", ""));
    }

    /** Returns the directory with the programs of the active conda environment. */
    public static Optional<Path> ofConda() {
        return Optional.ofNullable(System.getenv("CONDA_PREFIX")).map(prefix -> Path.of(prefix, "bin"));
    }

    /** Returns what a program prints for {@code --version}. */
    public static String version(Path program) throws IOException, InterruptedException {
        return output(new ProcessBuilder(program.toString(), "--version").redirectErrorStream(true).start());
    }

    /** Waits for a process, and returns what it has printed. */
    public static String output(Process process) throws IOException, InterruptedException {
        try (var in = process.getInputStream()) {
            String output = new String(in.readAllBytes(), UTF_8);
            process.waitFor();
            return output;
        }
    }
}

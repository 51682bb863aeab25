package dev.detsim.samples.raft.simulation;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A JVM of its own, started as this one was: same class path, same agent. */
final class FreshJvm {
    private FreshJvm() {
    }

    /** Runs {@link SimulationMain} with these arguments and returns the lines that it printed. */
    static List<String> run(String... simulations) throws IOException, InterruptedException {
        return run(List.of(), simulations);
    }

    /** The same, with directories whose classes replace those of the sample. */
    static List<String> run(List<Path> replacements, String... simulations) throws IOException, InterruptedException {
        return run(SimulationMain.class, replacements, simulations);
    }

    /** Runs another main class. */
    static List<String> run(Class<?> main) throws IOException, InterruptedException {
        return run(main, List.of());
    }

    private static List<String> run(Class<?> main, List<Path> replacements, String... simulations)
            throws IOException, InterruptedException {
        String classPath = replacements.stream().map(directory -> directory + File.pathSeparator)
                .collect(Collectors.joining("", "", System.getProperty("java.class.path")));
        List<String> command =
                new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(arg -> arg.startsWith("-javaagent:"))
                .forEach(command::add);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath,
                main.getName()));
        command.addAll(List.of(simulations));
        return output(new ProcessBuilder(command).redirectErrorStream(true));
    }

    private static List<String> output(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("the JVM ended with [" + process.exitValue() + "]: expected 0\n" + text);
        }
        return text.lines().toList();
    }

    /** An argument: a simulation and its knobs. */
    static String simulation(Class<?> type, String method, Map<String, ?> knobs) {
        StringBuilder text = new StringBuilder(type.getName() + "#" + method);
        knobs.forEach((knob, value) -> text.append(',').append(knob).append('=').append(value));
        return text.toString();
    }
}

package dev.detsim.benchmarks.price;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One side of a pair: how a JVM is started.
 *
 * @param name      as it is in the tables
 * @param options   for the JVM
 * @param last      what comes after the other arguments of the main class
 */
record Side(String name, List<String> options, List<String> last) {
    private static final long PATIENCE_MINUTES = 3;

    /** Without the agent. */
    static Side plain() {
        return new Side("plain", List.of(), List.of());
    }

    /** With the agent, its arguments and its cache. */
    static Side agent(String name, Path jar, String arguments) {
        return new Side(name, List.of("-javaagent:" + jar + "=" + arguments), List.of());
    }

    /** The same with other arguments in the end. */
    Side with(String... arguments) {
        return new Side(name, options, List.of(arguments));
    }

    /** What starts a JVM with a main class. */
    List<String> command(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.add("--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED"); // for the bare switch of threads
        if (!options.contains("-cp")) {
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        }
        command.add(main.getName());
        command.addAll(List.of(arguments));
        command.addAll(last);
        return command;
    }

    /** Runs a main class to its end. */
    Measured run(Class<?> main, String... arguments) throws IOException, InterruptedException {
        List<String> command = command(main, arguments);
        Path log = Files.createTempFile("price", ".log");
        try {
            long begin = System.nanoTime();
            int status = status(command, log);
            double wall = (System.nanoTime() - begin) / 1e9;
            List<String> lines = Files.readAllLines(log);
            if (status != 0) {
                throw new IllegalStateException(command + " ended with [" + status + "]: " + String.join("\n", lines));
            }
            return Measured.of(wall, lines);
        } finally {
            Files.delete(log);
        }
    }

    private static int status(List<String> command, Path log) throws IOException, InterruptedException {
        Process jvm = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        if (!jvm.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
            jvm.destroyForcibly().waitFor();
        }
        return jvm.exitValue();
    }
}

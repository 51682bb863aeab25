package dev.detsim.programs.replay;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Initializes groups of classes in a simulation, twice with the same seed, and reports the groups whose first run differs from the second.
 * It needs a new JVM. The arguments are a file with one group on each line, the file for the results, and a seed.
 */
final class FirstRuns {
    /** Starts the result of a group whose runs are equal. The number of classes without an error follows. */
    static final String SAME = "same ";

    private FirstRuns() {
    }

    /** A run, and what its thread observed after each class. */
    private record Run(RunResult result, List<String> observations) {
    }

    public static void main(String[] args) throws IOException {
        try (var results = new PrintWriter(Files.newBufferedWriter(Path.of(args[1])), true)) {
            for (String group : Files.readAllLines(Path.of(args[0]))) {
                long seed = Long.parseLong(args[2]) + Integer.toUnsignedLong(group.hashCode());
                List<String> classes = List.of(group.split(" "));
                Run first = run(seed, classes);
                results.println(difference(first, run(seed, classes)).map(text -> "seed " + seed + ": " + text)
                        .orElse(SAME + first.observations().stream().filter(line -> line.contains(" initialized "))
                                .count()));
            }
        }
        System.exit(0);
    }

    private static Run run(long seed, List<String> classes) {
        var observations = new ArrayList<String>();
        RunResult result = Simulator.seed(seed).watchdog(Duration.ofMinutes(2)).result(sim -> {
            sim.allowUncaught(Throwable.class);
            for (String name : classes) {
                observations.add(name + " " + initialize(name) + " " + observe());
            }
        });
        return new Run(result, observations);
    }

    /** Many classes need an optional library or another platform. They must fail alike in both runs. */
    private static String initialize(String name) {
        try {
            Class.forName(name);
            return "initialized";
        } catch (ClassNotFoundException | Error e) {
            return e.getClass().getSimpleName();
        }
    }

    /** Reads state that the trace hash would show only when a program uses it. The wait exposes a parking permit. */
    private static String observe() {
        LockSupport.parkNanos(1_000_000);
        Thread next = new Thread(() -> {});
        return "time=" + System.nanoTime() + " hash=" + System.identityHashCode(new Object()) + " random="
                + new Random().nextInt() + "," + ThreadLocalRandom.current().nextInt() + " thread=" + next.getName()
                + "," + next.threadId();
    }

    private static Optional<String> difference(Run first, Run second) {
        for (int i = 0; i < Math.min(first.observations().size(), second.observations().size()); i++) {
            if (!first.observations().get(i).equals(second.observations().get(i))) {
                return Optional.of(first.observations().get(i) + ", but then " + second.observations().get(i));
            }
        }
        return first.result().isSameAs(second.result()) ? Optional.empty()
                : Optional.of("the traces differ: " + first.observations().stream().findFirst().orElse("no class"));
    }
}

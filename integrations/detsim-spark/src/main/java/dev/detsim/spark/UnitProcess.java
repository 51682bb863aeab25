package dev.detsim.spark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The process of one unit, which tells the driver of each seed that fails. */
final class UnitProcess {
    /** Runs its arguments, and ends them when its input ends: if Spark kills an executor, nobody else would. */
    private static final String GUARD =
            """
                    exec 3<&0
                    "$@" 3<&- &
                    child=$!
                    { read -r _ <&3; kill -9 $child; } > /dev/null 2>&1 &
                    guard=$!
                    wait $child
                    status=$?
                    kill -9 $guard
                    exit $status
                    """;
    /** How much of its output an error has. */
    private static final int LAST = 2000;
    /** Seconds between two questions to the driver. */
    private static final int PAUSE = 5;
    private final int unit;
    /** Gets lines, and an empty one when it is time to ask again. */
    private final Consumer<String> driver;

    UnitProcess(int unit, Consumer<String> driver) {
        this.unit = unit;
        this.driver = driver;
    }

    /** Runs the command to its end. Returns what it says of itself once its results are there. */
    String run(List<String> command, Map<String, String> environment) throws IOException {
        driver.accept("");
        ProcessBuilder builder = guarded(command);
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            String output = output(process);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(
                        """
                                shard %d: %s exited with status %d: expected 0, even if seeds fail. Check the command. Its \
                                last output was:%n%s"""
                                .formatted(
                                        unit, command, process.exitValue(),
                                        output.substring(Math.max(0, output.length() - LAST))));
            }
            return output.lines().filter(line -> ShardStatus.of(line) == ShardStatus.DONE)
                    .collect(Collectors.joining("\n"));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("shard " + unit + " was canceled", cancelled);
        } finally {
            process.getOutputStream().close();
        }
    }

    /** A command that ends when its input does. */
    static ProcessBuilder guarded(List<String> command) {
        return new ProcessBuilder(Stream.concat(Stream.of("sh", "-c", GUARD, "sh"), command.stream()).toList())
                .redirectErrorStream(true);
    }

    /** All that it says until it ends. */
    private String output(Process process) throws InterruptedException {
        var reader = CompletableFuture.supplyAsync(() -> read(process),
                task -> new Thread(task, "output of unit " + unit).start());
        while (true) {
            try {
                return reader.get(PAUSE, TimeUnit.SECONDS);
            } catch (TimeoutException running) {
                driver.accept("");
            } catch (ExecutionException e) {
                throw new IllegalStateException("the output of shard " + unit + " cannot be read", e.getCause());
            }
        }
    }

    private String read(Process process) {
        return process.inputReader(StandardCharsets.UTF_8).lines().peek(line -> {
            if (ShardStatus.of(line) == ShardStatus.EVENT) {
                driver.accept(line);
            }
        }).collect(Collectors.joining("\n"));
    }
}

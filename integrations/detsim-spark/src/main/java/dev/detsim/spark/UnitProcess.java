package dev.detsim.spark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
    private static final Duration POLL = Duration.ofMillis(100);
    /** Number of polls between two questions to the driver. */
    private static final int POLLS_PER_QUESTION = 50;
    /** The second question comes early, because Spark starts a task before the driver has stored the result of the previous one. */
    private static final int SECOND_QUESTION = 5;

    private final int unit;
    private final ShardEvents events;
    /** Gets lines, and an empty one when it is time to ask again. */
    private final Consumer<String> driver;
    private final List<String> doneLines = new ArrayList<>();

    UnitProcess(int unit, ShardEvents events, Consumer<String> driver) {
        this.unit = unit;
        this.events = events;
        this.driver = driver;
    }

    /** Runs the command to its end. Returns the lines for the driver to print once it has stored the results. */
    String run(List<String> command, Map<String, String> environment) throws IOException {
        driver.accept("");
        Path log = Files.createTempFile("detsim-shard", ".log");
        try {
            ProcessBuilder builder = guarded(command).redirectOutput(log.toFile());
            builder.environment().putAll(environment);
            int status = follow(builder.start());
            if (status != 0) {
                throw new IllegalStateException("""
                        shard %d: %s exited with status %d: expected 0, even if seeds fail. Check the command. Its \
                        last output was:%n%s""".formatted(unit, command, status, tail(log)));
            }
            return String.join("\n", doneLines);
        } finally {
            Files.delete(log);
        }
    }

    /** Forwards the events of the process until it ends, and returns its exit status. */
    private int follow(Process process) throws IOException {
        try {
            for (long polls = 1; !process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS); polls++) {
                forwardEvents();
                if (polls % POLLS_PER_QUESTION == SECOND_QUESTION) {
                    driver.accept("");
                }
            }
            forwardEvents();
            return process.exitValue();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("shard " + unit + " was canceled", cancelled);
        } finally {
            process.getOutputStream().close();
        }
    }

    private void forwardEvents() throws IOException {
        for (var event : events.next()) {
            if (event.isDone()) {
                doneLines.add(event.text());
            } else {
                driver.accept(event.text());
            }
        }
    }

    private static String tail(Path log) throws IOException {
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - LAST));
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A command that ends when its input does. */
    static ProcessBuilder guarded(List<String> command) {
        return new ProcessBuilder(Stream.concat(Stream.of("sh", "-c", GUARD, "sh"), command.stream()).toList())
                .redirectErrorStream(true);
    }
}

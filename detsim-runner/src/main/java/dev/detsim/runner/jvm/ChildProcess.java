package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.core.run.RewriteGaps;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.WorkLength;
import dev.detsim.runner.jvm.ChildProcesses.Printed;
import dev.detsim.runner.jvm.launch.LastLines;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.ObjectStreamException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A child process that runs seeds. It is killed if it gives no sign of life for longer than load could explain.
 */
final class ChildProcess implements SeedProcess {
    private static final Duration LOOK = Duration.ofMillis(500);
    /** One that uses no processor time may be silent for so many times longer: somebody may have stopped it for a while. */
    private static final int IDLE = 20;
    private static final Duration FAREWELL = Duration.ofSeconds(10);

    private final Process process;
    private final Duration patience;
    private final Map<Long, Job> jobs = new ConcurrentSkipListMap<>();
    private final LastLines last = new LastLines();
    private final AtomicLong ids = new AtomicLong();
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final List<Message> waiting = new ArrayList<>();
    private @Nullable Line line;
    private volatile Sign heard = new Sign(System.nanoTime(), 0);
    private volatile String lastWords = "";

    /** A sign of life: when it came, and what processor time had been used by then. */
    private record Sign(long nanos, long cpuNanos) {
    }

    /** A run that was ordered. */
    private static final class Job {
        private final RunOptions options;
        private final CompletableFuture<RunResult> result = new CompletableFuture<>();
        private volatile boolean begun;

        Job(RunOptions options) {
            this.options = options;
        }
    }

    /** A process that will connect to {@code door}; it needs nothing of what it was started with after that, and {@code started} is run. */
    ChildProcess(Process process, ServerSocketChannel door, Runnable started, Duration patience, Printed printed) {
        this.patience = patience;
        this.process = process;
        var readers = List.of(daemon("err", () -> pass(process.getErrorStream(), printed.err())),
                daemon("out", () -> pass(process.getInputStream(), printed.out())),
                daemon("line", () -> listen(door, started)));
        daemon("end", () -> ended(door, readers));
    }

    private Thread daemon(String name, Runnable task) {
        return Thread.ofPlatform().daemon().name("detsim-jvm-%d-%s".formatted(process.pid(), name)).start(task);
    }

    private void pass(InputStream stream, Consumer<String> printed) {
        try (var reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            reader.lines().peek(last::add).forEach(printed);
        } catch (IOException | UncheckedIOException closed) {
            // The process has ended.
        }
    }

    private void listen(ServerSocketChannel door, Runnable started) {
        try (var connected = new Line(door.accept())) {
            started.run();
            connected(connected);
            connected.listen(this::hear);
        } catch (ObjectStreamException | ClassNotFoundException | RuntimeException nonsense) {
            lastWords = "sent an unreadable message (%s) and was killed; it ".formatted(nonsense);
            process.destroyForcibly();
        } catch (IOException closed) {
            // The process has ended.
        }
    }

    private synchronized void connected(Line connected) throws IOException {
        for (var message : waiting) {
            connected.send(message);
        }
        line = connected;
    }

    /** Tells the process something, as soon as it is there. */
    synchronized void tell(Message message) {
        if (line == null) {
            waiting.add(message);
            return;
        }
        try {
            line.send(message);
        } catch (ObjectStreamException e) {
            throw new IllegalStateException("cannot send a run to a forked JVM: " + e, e);
        } catch (IOException closed) {
            // The process has ended, which whoever waits for an answer finds out.
        }
    }

    private void hear(Message message) {
        switch (message) {
            case Message.Begun begun -> jobs.get(begun.id()).begun = true;
            case Message.Ended ended -> jobs.remove(ended.id()).result.complete(ended.result());
            case Message.Asserting asserting -> AssertionPlaces.learn(asserting.places());
            case Message.Gaps gaps -> RewriteGaps.learn(gaps.notes());
            case Message.Refused refused -> jobs.remove(refused.id()).result
                    .completeExceptionally(new IllegalStateException(refused.why()));
            case Message.Dying dying -> lastWords = "threw " + dying.why() + "; it ";
            case Message.Alive _ -> heard = new Sign(System.nanoTime(), cpuNanos());
            case Message.Settings _, Message.Order _ ->
                throw new IllegalStateException(message.toString());
        }
    }

    /** A process that it has started may hold its streams open, so their end is not waited for. */
    private void ended(ServerSocketChannel door, List<Thread> readers) {
        try (door) {
            var status = process.waitFor();
            for (var reader : readers) {
                reader.join(LOOK);
            }
            end.complete(lastWords + ExitStatus.spoken(status) + last);
        } catch (InterruptedException | IOException | LinkageError unexpected) {
            end.completeExceptionally(unexpected);
        }
    }

    @Override
    public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
        var id = ids.incrementAndGet();
        var job = new Job(options);
        jobs.put(id, job);
        tell(new Message.Order(id, subject, options));
        return await(job);
    }

    private RunResult await(Job job) throws ProcessDied {
        while (true) {
            var result = result(job);
            if (result.isPresent()) {
                return result.get();
            }
            if (end.isDone()) {
                throw new ProcessDied(end.join(), jobs.values().stream().filter(other -> other.begun)
                        .map(other -> other.options).toList());
            }
            if (isSilent()) {
                lastWords = "did not respond for %s ms and was killed; it ".formatted(patience.toMillis());
                process.destroyForcibly();
            }
        }
    }

    /** The clock alone does not tell: on a busy machine a good process may get no processor for long. */
    private boolean isSilent() {
        var sign = heard;
        var silence = System.nanoTime() - sign.nanos;
        return silence > patience.toNanos()
                && (silence > IDLE * patience.toNanos() || cpuNanos() - sign.cpuNanos > patience.toNanos());
    }

    private Optional<RunResult> result(Job job) {
        try {
            CompletableFuture.anyOf(job.result, end).get(LOOK.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.ofNullable(job.result.getNow(null));
        } catch (TimeoutException notYet) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a forked JVM was running seed " + job.options.seed());
        } catch (ExecutionException refused) {
            throw new IllegalStateException(refused.getCause().getMessage(), refused.getCause());
        }
    }

    @Override
    public long cpuNanos() {
        return process.info().totalCpuDuration().map(Duration::toNanos).orElse(heard.cpuNanos);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Hangs up, so that the process keeps what it has rewritten, and ends. If it takes too long for that, it is killed. */
    @Override
    public void close() {
        WorkLength.addChild(isAlive() ? cpuNanos() : 0);
        try {
            if (hangUp()) {
                process.waitFor(FAREWELL);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }

    /** False if it is not connected: then it would never hear of it. */
    private synchronized boolean hangUp() {
        if (line == null) {
            return false;
        }
        try {
            line.close();
            return true;
        } catch (IOException broken) {
            return false;
        }
    }
}

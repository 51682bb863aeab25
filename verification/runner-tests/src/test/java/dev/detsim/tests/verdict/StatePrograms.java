package dev.detsim.tests.verdict;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The main code of {@link ObservedStateTest}. No pattern in its bytecode tells the broken programs from the correct ones. */
@SuppressWarnings({"CatchAndPrintStackTrace", "FutureReturnValueIgnored"})
final class StatePrograms {
    private static final List<OutputStream> REGISTRY = new ArrayList<>();

    private StatePrograms() {
    }

    static void leakAfterPut(Path file) throws IOException {
        OutputStream out = new FileOutputStream(file.toFile());
        var settings = new Properties();
        settings.put("user", "ann");
        settings.store(out, null);
        out.close();
    }

    static boolean leakAndReturnFalse(Path file) {
        try {
            OutputStream out = new FileOutputStream(file.toFile());
            out.write(1);
            out.close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The registry can close the file later. */
    static void saveRegistered(Path file) throws IOException {
        REGISTRY.add(new FileOutputStream(file.toFile()));
        REGISTRY.getLast().write(1);
        REGISTRY.removeLast().close();
    }

    /** Keeps a hundred files open on purpose, and may lose one more. */
    static boolean saveAmongOpenFiles(Path file, boolean isCorrect) throws IOException {
        while (REGISTRY.size() < 100) {
            REGISTRY.add(open(file));
        }
        return isCorrect ? trySave(file) : leakAndReturnFalse(file);
    }

    static OutputStream open(Path file) throws IOException {
        return new FileOutputStream(file.toFile());
    }

    /** Its caller can reach the file, but a closing call that fails leaves it open. */
    static final class Journal implements Closeable {
        private final OutputStream out;
        private final boolean isCorrect;

        Journal(Path file, boolean isCorrect) throws IOException {
            out = new FileOutputStream(file.toFile());
            this.isCorrect = isCorrect;
        }

        void rewind() {
        }

        void append() throws IOException {
            out.write(1);
        }

        @Override
        public void close() throws IOException {
            try (var _ = isCorrect ? out : null) {
                out.write(0);
                out.close();
            }
        }
    }

    /** Its sessions reach their file only through it. */
    static final class Sessions {
        private final List<OutputStream> files = new ArrayList<>();

        Closeable start(Path file) throws IOException {
            files.add(open(file));
            return () -> files.removeLast().close();
        }

        /** The session stays open if its last write fails. */
        Closeable startWithTrailer(Path file) throws IOException {
            files.add(open(file));
            return () -> {
                files.getLast().write(0);
                files.removeLast().close();
            };
        }
    }

    /** It has one open socket, with or without an error, and its test never closes it. */
    static final class Reconnecting {
        private final int port;
        private Socket socket;

        Reconnecting(int port) throws IOException {
            this.port = port;
            socket = new Socket("localhost", port);
        }

        void send(boolean closesOld) throws IOException {
            try {
                socket.getOutputStream().write(1);
            } catch (IOException e) {
                if (closesOld) {
                    socket.close();
                }
                socket = new Socket("localhost", port);
            }
        }
    }

    private static void acquire(Lock lock) {
        lock.lock();
    }

    static void saveWithLock(Lock lock, Path file) throws IOException {
        acquire(lock);
        Files.writeString(file, "a");
        lock.unlock();
    }

    static void saveWithPermit(Semaphore permits, Path file, boolean isCorrect) throws IOException {
        permits.acquireUninterruptibly();
        try {
            Files.writeString(file, "a");
        } catch (IOException e) {
            if (isCorrect) {
                permits.release();
            }
            throw e;
        }
        permits.release();
    }

    /** The permit is a signal, which nothing returns. */
    static void saveOnSignal(Semaphore signals, Path file) throws IOException {
        signals.acquireUninterruptibly();
        Files.writeString(file, "a");
    }

    static void saveWithLockAndSignals(Lock lock, Path file) throws IOException {
        acquire(lock);
        var signals = new Semaphore(300);
        while (signals.availablePermits() > 0) {
            signals.acquireUninterruptibly();
        }
        Files.writeString(file, "a");
        lock.unlock();
    }

    static void saveThroughTemporaryFile(Path directory, boolean isCorrect) throws IOException {
        Path temporary = Files.createTempFile(directory, "part", "");
        try {
            Files.writeString(temporary, "a");
        } catch (IOException e) {
            if (isCorrect) {
                Files.delete(temporary);
            }
            throw e;
        }
        Files.delete(temporary);
    }

    /** After an error, the broken form takes itself for stopped, and so never stops its thread. */
    static final class Exporter {
        private final ExecutorService pool = Executors.newSingleThreadExecutor();
        private boolean isStopped;

        void export(Path file, boolean isCorrect) {
            pool.execute(Thread::yield);
            try {
                Files.writeString(file, "a");
            } catch (IOException e) {
                isStopped = !isCorrect;
                throw new UncheckedIOException(e);
            }
        }

        void stop() {
            if (!isStopped) {
                pool.shutdown();
            }
        }
    }

    private static void save(Path file) {
        try {
            Files.writeString(file, "a");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The task writes only once, and then has nothing to do for a minute at a time. */
    static void flushIfDirty(ScheduledExecutorService timer, Path file) {
        var dirty = new LinkedBlockingQueue<>(List.of(file));
        timer.scheduleWithFixedDelay(() -> {
            for (Path next = dirty.poll(); next != null; next = dirty.poll()) {
                save(next);
            }
        }, 0, 1, TimeUnit.MINUTES);
    }

    static void flushEachSecond(Timer timer, Path file) {
        timer.schedule(new Flush$$inlined(file), 0, 1_000);
    }

    /** Kotlin gives such names to the user's code. */
    private static final class Flush$$inlined extends TimerTask {
        private final Path file;

        Flush$$inlined(Path file) {
            this.file = file;
        }

        @Override
        public void run() {
            save(file);
        }
    }

    /** A finite job. Its caller gets false after an error. */
    static CompletableFuture<Boolean> export(List<Path> files, Consumer<Path> progress) {
        return CompletableFuture.supplyAsync(() -> {
            for (Path file : files) {
                save(file);
                progress.accept(file);
            }
            return true;
        }).exceptionally(_ -> false);
    }

    /** Makes three attempts for each file, and returns whether all are saved. */
    static CompletableFuture<Boolean> saveAll(List<Path> files) {
        return CompletableFuture.supplyAsync(
                () -> files.stream().filter(file -> IntStream.range(0, 3).anyMatch(_ -> trySave(file))).count() == files
                        .size());
    }

    private static boolean trySave(Path file) {
        try {
            save(file);
            return true;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    /** A worker that ends after an error. A supervisor may replace it within ten seconds. */
    static final class Worker implements AutoCloseable {
        final BlockingQueue<Path> queue = new LinkedBlockingQueue<>();
        private final ScheduledExecutorService supervisor = Executors.newSingleThreadScheduledExecutor();
        private volatile Thread thread = Thread.ofPlatform().start(this::work);

        Worker(boolean replaces) {
            supervisor.scheduleWithFixedDelay(() -> {
                if (replaces && !thread.isAlive()) {
                    thread = Thread.ofPlatform().start(this::work);
                }
            }, 10, 10, TimeUnit.SECONDS);
        }

        private Path next() throws InterruptedException {
            return queue.take();
        }

        private void work() {
            try {
                while (true) {
                    Files.writeString(next(), "a");
                }
            } catch (IOException | InterruptedException e) {
                e.printStackTrace();
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void close() {
            supervisor.shutdownNow();
            thread.interrupt();
        }
    }

    /** A cache whose methods drop an entry after an error. */
    record Cache(Path file) {
        void put(String value) {
            try {
                Files.writeString(file, value);
            } catch (IOException e) {
                e.printStackTrace();
            }
        }

        String get() {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                return "";
            }
        }
    }
}

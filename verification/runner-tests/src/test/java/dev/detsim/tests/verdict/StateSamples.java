package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain tests that expect success. Each drives one of the {@link StatePrograms}. */
final class StateSamples {
    @TempDir
    Path directory;

    private Path file() {
        return directory.resolve("file");
    }

    @Test
    void leaksAfterPut() throws IOException {
        StatePrograms.leakAfterPut(file());
    }

    @Test
    void leaksAndReturnsFalse() {
        assertTrue(StatePrograms.leakAndReturnFalse(file()));
    }

    @Test
    void leaksAmongOpenFiles() throws IOException {
        assertTrue(StatePrograms.saveAmongOpenFiles(file(), false));
    }

    @Test
    void correctAmongOpenFiles() throws IOException {
        assertTrue(StatePrograms.saveAmongOpenFiles(file(), true));
    }

    @Test
    void correctRegistry() throws IOException {
        StatePrograms.saveRegistered(file());
    }

    /** The test is careless, and not the main code. */
    @Test
    void correctOpener() throws IOException {
        var first = StatePrograms.open(file());
        var second = StatePrograms.open(file());
        first.close();
        second.close();
    }

    /** The only call on the factory is no closing call. */
    @Test
    void correctFactory() throws IOException {
        var session = new StatePrograms.Sessions().start(file());
        StatePrograms.open(file()).close();
        session.close();
    }

    @Test
    void productOfAFactoryLeaks() throws IOException {
        new StatePrograms.Sessions().startWithTrailer(file()).close();
    }

    @Test
    void closeFails() throws IOException {
        new StatePrograms.Journal(file(), false).close();
    }

    @Test
    void correctClose() throws IOException {
        new StatePrograms.Journal(file(), true).close();
    }

    private static void send(boolean closesOld) throws IOException {
        try (var server = new ServerSocket(0)) {
            new StatePrograms.Reconnecting(server.getLocalPort()).send(closesOld);
        }
    }

    @Test
    void reconnectLeaks() throws IOException {
        send(false);
    }

    @Test
    void correctReconnect() throws IOException {
        send(true);
    }

    @Test
    void writeLockStays() throws IOException {
        StatePrograms.saveWithLock(new ReentrantReadWriteLock().writeLock(), file());
    }

    @Test
    void readLockStays() throws IOException {
        StatePrograms.saveWithLock(new ReentrantReadWriteLock().readLock(), file());
    }

    @Test
    void lockStaysAmongSignals() throws IOException {
        StatePrograms.saveWithLockAndSignals(new ReentrantLock(), file());
    }

    @Test
    void permitStays() throws IOException {
        StatePrograms.saveWithPermit(new Semaphore(2, true), file(), false);
    }

    @Test
    void correctPermit() throws IOException {
        StatePrograms.saveWithPermit(new Semaphore(2), file(), true);
    }

    @Test
    void correctSignal() throws IOException {
        StatePrograms.saveOnSignal(new Semaphore(1), file());
    }

    @Test
    void temporaryFileStays() throws IOException {
        StatePrograms.saveThroughTemporaryFile(directory, false);
    }

    @Test
    void correctTemporaryFile() throws IOException {
        StatePrograms.saveThroughTemporaryFile(directory, true);
    }

    private void export(boolean isCorrect) {
        var exporter = new StatePrograms.Exporter();
        try {
            exporter.export(file(), isCorrect);
        } finally {
            exporter.stop();
        }
    }

    @Test
    void threadStays() {
        export(false);
    }

    @Test
    void correctStop() {
        export(true);
    }

    /** The error keeps the test from its closing call. */
    @Test
    void correctWithoutStop() {
        var exporter = new StatePrograms.Exporter();
        exporter.export(file(), true);
        exporter.stop();
    }

    /** The calls on its first objects are forgotten, except the one that only the first gets. */
    @Test
    void correctWithManyObjects() throws IOException {
        for (int index = 0; index < 40; index++) {
            var journal = new StatePrograms.Journal(file(), true);
            if (index == 0) {
                journal.rewind();
            }
            journal.append();
            journal.close();
        }
    }

    @Test
    void idleTaskEnds() throws InterruptedException {
        try (var timer = new ForkJoinPool(1)) {
            StatePrograms.flushIfDirty(timer, file());
            Thread.sleep(100);
        }
    }

    /** An exception that ends a thread would end a simulation too. */
    @Simulation
    void timerEnds() throws InterruptedException {
        StatePrograms.flushEachSecond(new Timer(), Path.of("/tmp/state"));
        Thread.sleep(100);
    }

    @Test
    void correctFiniteJob() {
        assertTrue(StatePrograms.export(List.of(file(), file()), _ -> {}).join());
    }

    @Test
    void correctBatch() {
        assertTrue(StatePrograms.saveAll(IntStream.range(0, 80).mapToObj(n -> directory.resolve("f" + n)).toList())
                .join());
    }

    private void work(boolean isSupervised) throws Exception {
        try (var worker = new StatePrograms.Worker(isSupervised)) {
            worker.queue.add(file());
            Thread.sleep(500);
            assertEquals("a", Files.readString(file()));
        }
    }

    @Test
    void workerEnds() throws Exception {
        work(false);
    }

    @Test
    void correctSupervisor() throws Exception {
        work(true);
    }

    @Test
    void cacheDropsItsEntry() {
        var cache = new StatePrograms.Cache(file());
        cache.put("a");
        String value = cache.get();
        assertEquals("a", value);
    }
}

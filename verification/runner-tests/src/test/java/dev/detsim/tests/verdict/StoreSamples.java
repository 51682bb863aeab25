package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Simulations of {@link StorePrograms}. */
final class StoreSamples {
    private static final String SEARCH = "error-handling";

    private static Path file() throws IOException {
        return Files.write(Files.createTempFile("store", ".bin"), new byte[3]);
    }

    /** The crash comes in a later call, which is only a notice. */
    @Simulation(seeds = 1, enumerate = SEARCH)
    void crashesLater() throws IOException {
        var store = new StorePrograms();
        store.load(file());
        assertEquals(3, store.size());
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void crashesAtOnce() throws IOException {
        assertEquals(3, new StorePrograms().loadAndSize(file()));
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void savesText() throws IOException {
        StorePrograms.save(file().toFile(), "text");
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void savesANumber() throws IOException {
        StorePrograms.save(file().toFile(), 1);
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void savesBoth() throws IOException {
        savesText();
        savesANumber();
    }

    @Simulation(seeds = 1, enumerate = SEARCH + ",limit:1")
    void spins() throws IOException {
        assertEquals(3, StorePrograms.loadOrSpin(file()));
    }

    @Simulation(seeds = 1, enumerate = SEARCH)
    void loadsAndSpins() throws IOException {
        new StorePrograms().load(file());
        spins();
    }

    @Simulation(seeds = 40)
    void countsHits() throws InterruptedException {
        var store = new StorePrograms();
        Runnable visitor = () -> IntStream.range(0, 3).forEach(_ -> store.hit());
        for (var thread : List.of(Thread.ofPlatform().start(visitor), Thread.ofPlatform().start(visitor))) {
            thread.join();
        }
        assertEquals(6, store.hits());
    }
}

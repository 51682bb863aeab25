package dev.detsim.tests.budget;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.NullMarked;

/** Tests of which some runs never end. */
@NullMarked
public final class LoopingSamples {
    static void forever() throws InterruptedException {
        while (true) {
            Thread.sleep(1);
        }
    }

    @Simulation
    void loopsInSeedOne(Sim sim) throws InterruptedException {
        if (sim.seed() == 1) {
            forever();
        }
    }

    /** Only a search by call site lets this call fail. */
    @Simulation
    void loopsAfterADiskError(Sim sim) throws InterruptedException {
        var done = new CountDownLatch(1);
        Node store = sim.node("store").main(() -> {
            try {
                Files.createDirectory(Path.of("/data-of-the-store"));
            } catch (IOException e) {
                forever();
            }
            done.countDown();
        });
        sim.faults(Faults.swarm().only(FaultKind.DISK_ERROR).pace(Duration.ofDays(100), Duration.ofSeconds(1)),
                List.of(store));
        store.start();
        done.await();
    }

    /** Each error gives another failure. */
    @Simulation
    void ignoresTwoErrors(Sim sim) throws InterruptedException {
        Node store = sim.node("store").main(() -> {
            if (!new File("/first-of-the-store").mkdir()) {
                throw new AssertionError("no first directory");
            }
            if (!new File("/second-of-the-store").mkdir()) {
                throw new AssertionError("no second directory");
            }
        });
        sim.faults(Faults.swarm().only(FaultKind.DISK_ERROR).pace(Duration.ofDays(100), Duration.ofSeconds(1)),
                List.of(store));
        store.start().awaitExit(Duration.ofMinutes(1));
    }
}

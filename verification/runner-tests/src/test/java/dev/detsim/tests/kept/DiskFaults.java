package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Stores that lose data in a crash. Saved plans depend on this code; see {@link Workers}. */
final class DiskFaults {
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicBoolean isDamaged = new AtomicBoolean();

    private void runStore(Sim sim, Faults faults, Node.Main store) throws InterruptedException {
        sim.faults(faults.quorum(0), List.of(sim.node("store").main(store).start()));
        Thread.sleep(3_000);
        sim.heal();
        Thread.sleep(200);
    }

    /** The file is overwritten in place, so a kill can leave it empty. */
    @Simulation(seeds = 1_000)
    void keepsItsCounterAfterAKill(Sim sim) throws InterruptedException {
        runStore(sim, Faults.swarm().only(FaultKind.KILL, FaultKind.PAUSE), () -> {
            Path file = Path.of("counter");
            if (acknowledged.get() > 0 && Files.readString(file).isEmpty()) {
                isDamaged.set(true);
            }
            while (true) {
                overwrite(file);
                Thread.sleep(100);
            }
        });
        check(!isDamaged.get(), "the counter file is empty");
    }

    private void overwrite(Path file) throws IOException {
        Files.writeString(file, Integer.toString(acknowledged.get() + 1));
        acknowledged.incrementAndGet();
    }

    /** The new file is renamed without an fsync. */
    @Simulation(seeds = 1_000)
    void keepsItsSnapshotAfterAPowerFailure(Sim sim) throws InterruptedException {
        runStore(sim, Faults.swarm(), () -> {
            Path file = Path.of("snapshot");
            if (Files.exists(file) && Files.size(file) == 0) {
                isDamaged.set(true);
            }
            while (true) {
                replace(file);
                Thread.sleep(100);
            }
        });
        check(!isDamaged.get(), "the snapshot is empty");
    }

    private static void replace(Path file) throws IOException {
        Files.move(Files.writeString(Path.of("snapshot.tmp"), "state"), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A transfer is two synchronous appends, and recovery does not complete a half. */
    @Simulation(seeds = 1_000)
    void balancesItsLedger(Sim sim) throws InterruptedException {
        runStore(sim, Faults.swarm(), () -> {
            Path file = Path.of("ledger");
            if (Files.exists(file) && Files.size(file) % 2 == 1 && Files.size(file) > 20) {
                isDamaged.set(true);
            }
            while (true) {
                book(file);
                Thread.sleep(100);
            }
        });
        check(!isDamaged.get(), "the ledger has half a transfer");
    }

    private static void book(Path file) throws IOException {
        Files.writeString(file, "-", CREATE, APPEND, SYNC);
        Files.writeString(file, "+", CREATE, APPEND, SYNC);
    }
}

package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Programs in which a system property stands for a source edit. Saved reports and a baseline depend on this code; see {@link Workers}. */
final class FixableBugs {
    static final String VERSION = "kept.version";

    /** The states of the source code. A regressed program has a second bug. */
    enum Version {
        UNFIXED, FIXED, REGRESSED
    }

    private final Version version = Version.valueOf(System.getProperty(VERSION, "UNFIXED"));
    private final AtomicInteger visits = new AtomicInteger();
    private volatile boolean isReady;

    @Simulation(seeds = 50)
    void countsEveryVisit() throws InterruptedException {
        Workers.run(this::visit, this::visit);
        check(visits.get() == 2, "a visit was not counted");
        check(version != Version.REGRESSED, "the page is blank");
    }

    private void visit() {
        if (version == Version.FIXED) {
            visits.incrementAndGet();
        } else {
            visits.set(visits.get() + 1);
        }
    }

    /** The lock file exists so briefly that the seeds pass, and only the fault search finds the bug. */
    @Simulation(seeds = 2)
    void startsAfterAKill(Sim sim) throws InterruptedException {
        Node store = sim.node("store").main(this::startStore).start();
        sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(store));
        sim.eventually("the store is ready", Duration.ofMinutes(1), () -> isReady);
    }

    private void startStore() throws IOException, InterruptedException {
        Path lock = Path.of("lock");
        if (version == Version.FIXED) {
            Files.deleteIfExists(lock);
        }
        check(Files.notExists(lock), "the lock file is stale");
        for (int segment = 0; segment < 30; segment++) {
            Files.writeString(Path.of("segment" + segment), "data");
        }
        Files.delete(Files.createFile(lock));
        isReady = true;
        Thread.sleep(Long.MAX_VALUE);
    }
}

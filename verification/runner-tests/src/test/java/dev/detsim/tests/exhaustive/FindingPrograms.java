package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.junit.Simulation;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Small servers whose bugs are easy to confuse, or show in several ways. */
class FindingPrograms {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Faults KILLS = Faults.swarm().only(FaultKind.KILL);
    /** Only the search adds disk errors to these faults, so no seed fails. */
    private static final Faults ERRORS =
            Faults.swarm().without(FaultKind.KILL, FaultKind.POWER_OFF, FaultKind.PAUSE, FaultKind.DISK_STALL);

    /** The files that the server has loaded or saved. */
    private final Set<String> done = ConcurrentHashMap.newKeySet();

    /** Runs a server that exits on an exception, and waits until it has had time for all of its steps. */
    @SuppressWarnings({"CatchAndPrintStackTrace", "SystemExitOutsideMain"})
    private void serve(Sim sim, Faults faults, Node.Main steps) throws Exception {
        Node server = sim.node("server").restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> {
            try {
                done.clear();
                steps.run();
            } catch (IOException e) {
                e.printStackTrace();
                System.exit(1);
            }
            Thread.sleep(Long.MAX_VALUE);
        });
        sim.faults(faults.pace(Duration.ofHours(1), Duration.ofMillis(100)), List.of(server));
        server.start();
        Thread.sleep(Duration.ofSeconds(30));
        sim.heal();
    }

    private void awaitAll(Sim sim, String... files) throws Exception {
        sim.eventually("the server is ready", TIMEOUT, () -> done.containsAll(List.of(files)));
    }

    private void checkData(String... files) {
        Anomaly.assertNone(done.containsAll(List.of(files)) ? List.of()
                : List.of(new Anomaly(Anomaly.LOST, List.of(), "lost: a write is missing")));
    }

    /** The pause outlasts a lasting error, so that each error hits one file. */
    private void save(String file, Consumer<IOException> handler) throws InterruptedException {
        try {
            Files.writeString(Path.of("/file-" + file), "data");
            done.add(file);
        } catch (IOException e) {
            handler.accept(e);
        }
        Thread.sleep(3000);
    }

    /** A kill after the creation of a file leaves it empty, and every later start fails. */
    private void load(String file) throws IOException {
        Path path = Path.of("/file-" + file);
        if (!Files.exists(path)) {
            Files.write(path, new byte[Integer.BYTES]);
        }
        try (var in = new DataInputStream(Files.newInputStream(path))) {
            assertThat(in.readInt()).isZero();
        }
        done.add(file);
    }

    private void loadIndex() throws IOException {
        load("index");
    }

    private void loadLog() throws IOException {
        load("log");
    }

    @Simulation(seeds = 1, enumerate = "call-sites")
    void hasOneBugWithTwoSymptoms(Sim sim) throws Exception {
        serve(sim, KILLS, () -> {
            load("index");
            load("log");
        });
        awaitAll(sim, "index");
        sim.eventually("the log is there", TIMEOUT, () -> done.contains("log"));
    }

    @Simulation(seeds = 1, enumerate = "call-sites")
    void hasTwoBugsThatThrowInOneHelper(Sim sim) throws Exception {
        serve(sim, KILLS, () -> {
            loadIndex();
            loadLog();
        });
        awaitAll(sim, "index", "log");
    }

    @Simulation(seeds = 1, enumerate = "call-sites")
    void losesDataWhileItsServerIsDown(Sim sim) throws Exception {
        serve(sim, KILLS, () -> {
            load("index");
            load("log");
        });
        awaitAll(sim, "index");
        checkData("log");
    }

    /** The worst bug comes last in a run. */
    @Simulation(seeds = 1, enumerate = "call-sites")
    void hasFourBugs(Sim sim) throws Exception {
        serve(sim, ERRORS, () -> {
            save("statistics", _ -> {});
            save("cache", _ -> {});
            save("index", _ -> {});
            save("log", _ -> {});
        });
        assertThat(done).as("the statistics").contains("statistics");
        assertThat(done).as("the cache").contains("cache");
        awaitAll(sim, "index");
        checkData("log");
    }

    private void saveBoth(Sim sim, Consumer<IOException> ofIndex, Consumer<IOException> ofLog) throws Exception {
        serve(sim, ERRORS, () -> {
            save("index", ofIndex);
            save("log", ofLog);
        });
    }

    private static void log(String message, Exception thrown) {
        System.err.println("ERROR " + message + ": " + thrown);
    }

    @Simulation(seeds = 1, enumerate = "call-sites")
    void hasTwoSilentBugs(Sim sim) throws Exception {
        saveBoth(sim, _ -> {}, _ -> {});
        awaitAll(sim, "index", "log");
    }

    @Simulation(seeds = 1, enumerate = "call-sites")
    void hasOneHandlerThatGivesUp(Sim sim) throws Exception {
        saveBoth(sim, e -> log("the writer stops", e), e -> log("the writer stops", e));
        awaitAll(sim, "index", "log");
    }

    @Simulation(seeds = 1, enumerate = "call-sites")
    void logsTwoBugsInTheSameWords(Sim sim) throws Exception {
        saveBoth(sim, _ -> log("a task has failed", new IllegalStateException("no index")),
                _ -> log("a task has failed", new IllegalStateException("no log")));
        awaitAll(sim, "index", "log");
    }

    /** The errors of the other files are logged in the same words, and do no harm. */
    @Simulation(seeds = 1, enumerate = "call-sites")
    void logsEveryError(Sim sim) throws Exception {
        Consumer<IOException> handler = e -> log("a write has failed", e);
        serve(sim, ERRORS, () -> {
            save("index", handler);
            save("log", handler);
            save("cache", handler);
            save("statistics", handler);
        });
        awaitAll(sim, "index", "log");
    }

    /** The log only detects the losses. */
    @Simulation(seeds = 1, enumerate = "call-sites")
    void detectsTwoLossesInTheSameWords(Sim sim) throws Exception {
        saveBoth(sim, e -> log("the digest differs", e), e -> log("the digest differs", e));
        checkData("index", "log");
    }

    /** Some of its seeds have an early disk error, which hits the index. */
    @Simulation(seeds = 8, enumerate = "call-sites")
    void failsInItsSeed(Sim sim) throws Exception {
        serve(sim, Faults.swarm().only(FaultKind.DISK_ERROR), () -> {
            save("index", _ -> {});
            save("cache", _ -> {});
            save("log", _ -> {});
        });
        awaitAll(sim, "index");
    }

    /** Each field of the snapshot has its own call stack. The bug is in the last write of the run. */
    @Simulation(seeds = 1, enumerate = "call-sites")
    void serializesBeforeItsBug(Sim sim) throws Exception {
        serve(sim, ERRORS, () -> {
            try (var out = new DataOutputStream(Files.newOutputStream(Path.of("/file-snapshot")))) {
                out.writeLong(1);
                out.writeLong(2);
                out.writeLong(3);
                out.writeLong(4);
                out.writeLong(5);
                out.writeLong(6);
            }
            save("log", _ -> {});
        });
        checkData("log");
    }
}

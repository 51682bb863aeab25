package dev.detsim.tests.record;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskError;
import dev.detsim.DiskProfile;
import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.TraceEvent;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is recorded of a run tells its story, in order, and changes nothing of it. */
class RecordingTest {
    private static RunResult recorded(SimBody body) {
        RunResult recorded = Worlds.run(RunOptions.of(5).recorded(), body);
        assertThat(recorded.failure()).isEmpty();
        assertThat(recorded.hash()).isEqualTo(Worlds.run(RunOptions.of(5), body).hash());
        return recorded;
    }

    private static List<String> details(RunResult run, Kind kind) {
        return run.events().stream().filter(event -> event.kind() == kind)
                .map(event -> event.place() + " " + event.detail()).toList();
    }

    @Test
    void switchesOfThreadsSayWhoGoesOnAndWhere() {
        RunResult run = recorded(_ -> {
            ReentrantLock lock = new ReentrantLock();
            lock.lock();
            Thread waits = new Thread(() -> waitFor(lock), "waits");
            waits.start();
            Thread.sleep(1);
            lock.unlock();
            waits.join();
        });
        assertThat(details(run, Kind.STEP)).first().isEqualTo("test/main starts");
        assertThat(details(run, Kind.STEP)).contains("test/waits starts").anySatisfy(event -> assertThat(event)
                .startsWith(
                        "test/waits resumes in ReentrantLock.lock at RecordingTest.waitFor("));
    }

    @Test
    void whereALibraryWaitsTheUsersOwnCodeIsNamedToo() {
        RunResult run = recorded(_ -> {
            CompletableFuture<String> answer = new CompletableFuture<>();
            Thread answers = new Thread(() -> {
                LockSupport.parkNanos(5_000_000_000L);
                answer.complete("yes");
            }, "answers");
            answers.start();
            assertThat(answer).succeedsWithin(Duration.ofSeconds(60));
            answers.join();
        });
        assertThat(details(run, Kind.STEP)).anySatisfy(event -> assertThat(event)
                .startsWith("test/main resumes in CompletableFuture.get at Futures.")
                .contains(", called by RecordingTest."));
    }

    private static void waitFor(ReentrantLock lock) {
        lock.lock();
        lock.unlock();
    }

    @Test
    void whatIsPrintedInPiecesIsOneLineAndAStackTraceOneEvent() {
        RunResult run = recorded(sim -> {
            sim.node("n").main(() -> {
                System.out.print("term ");
                System.out.println(7);
                new IOException("disk is full", new IllegalStateException("cause")).printStackTrace();
                System.out.print("no end");
            }).start();
            Thread.sleep(1);
        });
        assertThat(details(run, Kind.OUTPUT)).hasSize(3).startsWith("n/main term 7").endsWith("n/main no end");
        assertThat(details(run, Kind.OUTPUT).get(1)).startsWith("n/main java.io.IOException: disk is full\n\tat ")
                .contains("Caused by: java.lang.IllegalStateException: cause");
    }

    @Test
    void noFaultAndNoProcessIsLeftOut() {
        RunResult run = recorded(sim -> {
            Node n = sim.node("n").main(() -> Thread.sleep(60_000)).start();
            for (int i = 0; i < 300; i++) {
                sim.network().partition(List.of(n), List.of()).close();
                n.restart();
            }
        });
        assertThat(details(run, Kind.PROCESS)).hasSize(601).startsWith("n starts", "n is killed",
                "n restarts (run 2)");
        assertThat(details(run, Kind.FAULT)).hasSize(600)
                .startsWith("test/main partition between [n] and [] begins",
                        "test/main partition between [n] and [] ends");
    }

    @Test
    void aLossOfPowerNamesTheFilesThatWereNotForced() {
        RunResult run = recorded(sim -> {
            Path home = Path.of("/home/user");
            Node n = sim.node("n").disk(DiskProfile.XFS).main(() -> {
                Files.writeString(home.resolve("forced"), "1", CREATE, WRITE, DSYNC);
                Files.writeString(home.resolve("forgotten"), "2");
            }).start();
            Thread.sleep(1_000);
            n.powerOff();
        });
        assertThat(details(run, Kind.FAULT)).singleElement().asString()
                .startsWith("n lost data in the power failure:\n/home/user/forgotten ");
    }

    @Test
    void aBrokenDiskIsAFaultAndNamesTheFile() {
        RunResult run = recorded(sim -> {
            Node n = sim.node("n").main(() -> Files.writeString(Path.of("/home/user/log"), "1"));
            try (Fault _ = n.fail(DiskError.BIT_ROT, 0.5);
                    Fault _ = n.fail(DiskError.STALL, 1, file -> file.endsWith("log"))) {
                n.start();
                Thread.sleep(1_000);
            }
        });
        assertThat(details(run, Kind.FAULT)).containsExactly("n disk fault BIT_ROT on n (50.0% of calls) begins",
                "n disk fault STALL on n (100.0% of calls on files that match the test's filter) begins",
                "n disk fault STALL on n (100.0% of calls on files that match the test's filter) ends",
                "n disk fault BIT_ROT on n (50.0% of calls) ends");
        assertThat(details(run, Kind.DISK)).contains("n/main hits the injected disk fault STALL on /home/user/log");
    }

    @Test
    void threadsThatLookAgainAndAgainDoNotHideTheOthers() {
        RunResult run = recorded(sim -> {
            sim.node("n").main(() -> {
                for (int i = 0; i < 100; i++) {
                    Thread.sleep(10);
                }
            }).start();
            sim.eventually("two seconds", Duration.ofSeconds(3), () -> sim.now().toSeconds() == 2);
        });
        assertThat(details(run, Kind.STEP)).hasSize(4).contains("test/main starts", "n/main starts")
                .anySatisfy(event -> assertThat(event).startsWith("n/main resumes in Thread.sleep at ")
                        .endsWith(" (last of 100)"));
    }

    @Test
    void theNetworkNamesItsNodes() {
        RunResult run = recorded(sim -> {
            sim.node("server").main(() -> {
                try (ServerSocket socket = new ServerSocket(7000); Socket client = socket.accept()) {
                    client.getOutputStream().write(new byte[9]);
                }
            }).start();
            Thread.sleep(1);
            try (Socket socket = new Socket("server", 7000)) {
                Thread.sleep(500); // so that the bytes and the end of the stream arrive before the first read
                assertThat(socket.getInputStream().readAllBytes()).hasSize(9);
            }
        });
        assertThat(details(run, Kind.NETWORK)).containsSubsequence("server/main listens on port 7000 of server",
                "test/main connects to port 7000 of server", "test receives 9 bytes and end of stream from server");
    }

    @Test
    void theFileGetsAllEvents(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("events.tsv");
        RunOptions options = RunOptions.of(5).recorded(new RecordingPlan(0, Optional.of(file.toString())));
        RunResult run = Worlds.run(options, _ -> {
            for (int i = 0; i < 1000; i++) {
                System.out.println("line\t" + i);
                Thread.sleep(1);
            }
        });
        List<String> lines = Files.readAllLines(file);
        assertThat(lines).hasSize((int) run.recording().count() + 1)
                .startsWith("time\tstep\tnode\tthread\tkind\tpeer\tend\tdetail");
        assertThat(lines).filteredOn(line -> line.contains("\tOUTPUT\t\t\tline\\t")).hasSize(1000);
        TraceEvent last = run.events().getLast();
        assertThat(lines.getLast()).endsWith("\t%d\ttest\tmain\t%s\t\t\t%s".formatted(last.step(), last.kind(),
                last.detail().replace("\t", "\\t")));
    }
}

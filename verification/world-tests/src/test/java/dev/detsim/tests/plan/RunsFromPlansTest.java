package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanFit;
import dev.detsim.core.plan.PlanText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run can be written down, changed, and run again. */
class RunsFromPlansTest {
    private static final int PORT = 7000;
    @TempDir
    private Path directory;

    /** Nodes that talk to each other under faults, with threads that compete. */
    private static void body(Sim sim) throws InterruptedException {
        List<Node> nodes = sim.nodes("n", 3);
        nodes.forEach(n -> n.main(RunsFromPlansTest::serve).start());
        sim.faults(Faults.swarm().quorum(1), nodes);
        List<Thread> clients = new ArrayList<>();
        for (Node n : nodes) {
            clients.add(new Thread(() -> ask(n.name())));
        }
        clients.forEach(Thread::start);
        for (Thread t : clients) {
            t.join();
        }
        sim.heal();
    }

    private static void serve() throws IOException {
        try (ServerSocket server = new ServerSocket(PORT)) {
            while (true) {
                try (Socket s = server.accept()) {
                    s.getOutputStream().write(s.getInputStream().read());
                } catch (IOException e) {
                    // the client is gone
                }
            }
        }
    }

    private static void ask(String node) {
        for (int i = 0; i < 100; i++) {
            try (Socket s = new Socket(node, PORT)) {
                s.setSoTimeout(100);
                s.getOutputStream().write(i);
                s.getInputStream().read();
                Thread.sleep(20);
            } catch (IOException e) {
                // a fault
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private Path recorded(long seed) {
        return directory.resolve("run-" + seed);
    }

    @Tag("slow")
    @Test
    void planIsTheSameRun() throws IOException {
        for (long seed = 0; seed < 3; seed++) {
            RunResult drawn = Simulator.seed(seed).run(RunsFromPlansTest::body);
            RunResult written = Simulator.seed(seed).planTo(recorded(seed)).run(RunsFromPlansTest::body);
            Path second = directory.resolve("again");
            RunResult again = Simulator.plan(recorded(seed)).planTo(second).run(RunsFromPlansTest::body);
            assertThat(Files.readString(second)).isEqualTo(Files.readString(recorded(seed)));
            assertThat(misfit(recorded(seed), second)).isEmpty();
            assertThat(written.hash()).isEqualTo(drawn.hash());
            assertThat(again.hash()).isEqualTo(drawn.hash());
            assertThat(happened(again)).isEqualTo(happened(drawn));
        }
    }

    /** The first timed fault comes during the operations that the early one waits for, so the two often compete. */
    @Tag("slow")
    @Test
    void planIsTheSameRunWithAFaultByOperation() throws IOException {
        SimBody busy = sim -> {
            Node node = sim.node("n").main(() -> {
                while (true) {
                    Files.writeString(Path.of("file"), "text");
                }
            }).start();
            sim.faults(Faults.swarm().only(FaultKind.KILL).pace(Duration.ZERO, Duration.ofMillis(1)), List.of(node));
            Thread.sleep(2);
        };
        for (long seed = 0; seed < 200; seed++) {
            long hash = Simulator.seed(seed).planTo(recorded(seed)).run(busy).hash();
            assertThat(Simulator.plan(recorded(seed)).run(busy).hash()).as("seed " + seed).isEqualTo(hash);
        }
    }

    private static Optional<String> misfit(Path given, Path ran) throws IOException {
        return PlanFit.firstMisfit(PlanText.parse(Files.readString(given)), PlanText.parse(Files.readString(ran)));
    }

    /** What does not come true is found: a node that is not there, a fault after the end, a point or a turn that does not come. */
    @Test
    void lineThatDoesNotFitIsFound() throws IOException {
        Simulator.seed(1).planTo(recorded(1)).run(RunsFromPlansTest::race);
        String plan = Files.readString(recorded(1));
        for (String line : List.of("speed n7 2000ns", "fault kill n1 at 100s for 1s", "delay at 99999 for 1ns",
                "turn n7.1/0 1ns 1")) {
            String header = line.startsWith("speed") ? "" : line.startsWith("fault") ? "faults listed\n"
                    : line.startsWith("turn") ? "schedule listed\n" : "delays listed\n";
            assertThat(PlanFit.firstMisfit(PlanText.parse("seed 1\n" + header + line), PlanText.parse(plan)))
                    .contains(line);
        }
    }

    /** What was counted, but for what was said of faults that were not drawn. */
    private static Map<String, Long> happened(RunResult run) {
        Map<String, Long> counters = new TreeMap<>(run.counters());
        counters.keySet().removeIf(name -> name.startsWith("faults that can never strike "));
        return counters;
    }

    @Test
    void scheduleOfAPlanIsFollowed() throws IOException {
        Simulator.seed(1).planTo(recorded(1)).run(RunsFromPlansTest::body);
        List<String> lines = new ArrayList<>(Files.readAllLines(recorded(1)));
        int turn = lines.size() / 2;
        lines.set(turn, lines.get(turn).replaceFirst(" \\d+ns ", " 1000000ns "));
        Files.write(recorded(1), lines);
        RunResult slower = Simulator.plan(recorded(1)).run(RunsFromPlansTest::body);
        assertThat(slower.hash()).isNotEqualTo(Simulator.seed(1).run(RunsFromPlansTest::body).hash());
    }

    @Test
    void faultCanBeTakenOut() throws IOException {
        Simulator.seed(3).planTo(recorded(3)).run(RunsFromPlansTest::body);
        List<String> lines = new ArrayList<>(Files.readAllLines(recorded(3)));
        List<String> faults = lines.stream().filter(l -> l.startsWith("fault ")).toList();
        assertThat(faults).isNotEmpty();
        lines.remove(faults.getLast()); // Without an earlier one, the run could end before the others.
        Files.write(recorded(3), lines);
        RunResult less = Simulator.plan(recorded(3)).run(RunsFromPlansTest::body);
        assertThat(struck(less)).isEqualTo(faults.size() - 1);
    }

    private static long struck(RunResult run) {
        return run.counters().entrySet().stream().filter(e -> e.getKey().startsWith("drawn."))
                .mapToLong(e -> e.getValue()).sum();
    }

    /** Of the seeds that are not calm. */
    @Test
    void holdUpsAreListedAndCanBeTakenOut() throws IOException {
        long seed = LongStream.iterate(0, s -> s + 1).filter(s -> !holdUps(s).isEmpty()).findFirst().orElseThrow();
        List<String> lines = new ArrayList<>(Files.readAllLines(recorded(seed)));
        lines.removeAll(holdUps(seed));
        Files.write(recorded(seed), lines);
        assertThat(Simulator.plan(recorded(seed)).planTo(recorded(seed)).run(RunsFromPlansTest::race).hash())
                .isNotEqualTo(Simulator.seed(seed).run(RunsFromPlansTest::race).hash());
        assertThat(Files.readAllLines(recorded(seed))).contains("delays listed")
                .noneMatch(RunsFromPlansTest::isHoldUp);
    }

    @Test
    void holdUpsAreAsFrequentAsIsAsked() {
        assertThat(holdUps(0, Delays.NONE)).isEmpty();
        assertThat(holdUps(1, Delays.NONE)).isEmpty();
        assertThat(holdUps(0, Delays.ALWAYS)).isNotEmpty();
        assertThat(holdUps(1, Delays.ALWAYS)).isNotEmpty();
    }

    private List<String> holdUps(long seed) {
        return holdUps(seed, Delays.RANDOM);
    }

    private List<String> holdUps(long seed, Delays often) {
        Simulator.seed(seed).delays(often).planTo(recorded(seed)).run(RunsFromPlansTest::race);
        try {
            return Files.readAllLines(recorded(seed)).stream().filter(RunsFromPlansTest::isHoldUp).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isHoldUp(String line) {
        return line.startsWith("delay ");
    }

    @Test
    void holdUpOfAProcessStopsAllOfItsThreadsAndNoOthers() throws IOException {
        SortedMap<String, Long> gaps = gaps(0);
        assertThat(gaps.get("ticker one")).isBetween(2_000L, 2_100L);
        assertThat(gaps.get("ticker two")).isBetween(2_000L, 2_100L);
        assertThat(gaps.get("other one")).isLessThan(100);
    }

    @Test
    void processThatIsPausedMeanwhileStaysSoAfterTheHoldUp() throws IOException {
        assertThat(gaps(4).get("ticker two")).isBetween(4_900L, 5_100L);
    }

    /** The longest time between two ticks of each thread, in milliseconds, when the first process to tick is held up for two seconds. */
    private SortedMap<String, Long> gaps(int pausedSeconds) throws IOException {
        Path plan = directory.resolve("held");
        Files.writeString(plan, "seed 0\nhold-ups listed\nhold-up at 20 for 2000000000ns with its process\n");
        return Simulator.plan(plan).run(sim -> {
            Node ticker = sim.node("ticker").main(() -> tickTwice(sim, "ticker")).start();
            Thread.sleep(Duration.ofMillis(500));
            sim.node("other").main(() -> tickTwice(sim, "other")).start();
            Thread.sleep(Duration.ofMillis(500));
            if (pausedSeconds > 0) {
                ticker.pause();
                Thread.sleep(Duration.ofSeconds(pausedSeconds));
                ticker.resume();
            }
            Thread.sleep(Duration.ofSeconds(10));
        }).counters();
    }

    private static void tickTwice(Sim sim, String node) throws InterruptedException {
        Thread two = new Thread(() -> tick(sim, node + " two"));
        two.start();
        tick(sim, node + " one");
        two.join();
    }

    private static void tick(Sim sim, String name) {
        AtomicLong last = new AtomicLong(System.nanoTime());
        long longest = 0;
        for (int i = 0; i < 1000; i++) {
            LockSupport.parkNanos(1_000_000);
            long now = System.nanoTime();
            longest = Math.max(longest, now - last.getAndSet(now));
        }
        sim.count(name, longest / 1_000_000);
    }

    /** Threads that come to many scheduling points. */
    private static void race(Sim sim) throws InterruptedException {
        AtomicInteger sum = new AtomicInteger();
        List<Thread> threads = Stream.generate(() -> new Thread(() -> {
            for (int i = 0; i < 1000; i++) {
                sum.incrementAndGet();
            }
        })).limit(2).toList();
        threads.forEach(Thread::start);
        for (Thread t : threads) {
            t.join();
        }
    }

    @Test
    void faultOfAnUnknownNodeIsRefused() throws IOException {
        Files.writeString(recorded(0), "seed 0\nfaults listed\nfault kill n9 at 1s for 1s\n");
        Simulator planned = Simulator.plan(recorded(0)).timeLimit(Duration.ofMinutes(1));
        assertThatThrownBy(() -> planned.run(RunsFromPlansTest::body)).hasRootCauseMessage(
                "the plan injects a fault into the unknown node [n9]: expected one of [n1, n2, n3]");
    }
}

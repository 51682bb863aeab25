package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.CustomFault;
import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.access.WorldAccess.SlowStatements;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The nemesis does what it was asked for, no more and no less, and somebody feels it. */
@Tag("slow")
class NemesisTest {
    private static final int NODES = 5;
    private static final int QUORUM = 3;
    /** No node of a sweep runs statements. {@link SlowStatementsTest} covers that kind, and {@link RollingRestartTest} the other opt-in kind. */
    private static final Set<FaultKind> APPLICABLE =
            EnumSet.complementOf(
                    EnumSet.of(FaultKind.SLOW_STATEMENT, FaultKind.ROLLING_RESTART, FaultKind.ERROR_REPLY,
                            FaultKind.CUSTOM));
    private static final int KINDS = APPLICABLE.size();
    private static final Duration FAULTY = Duration.ofSeconds(3);
    /** Threads that are held up at each turn have started and answered by then. */
    private static final Duration HEALTHY = Duration.ofSeconds(1);
    private static final List<String> CRASHES =
            List.of("drawn." + PlanText.name(FaultKind.KILL), "drawn." + PlanText.name(FaultKind.POWER_OFF));

    /** A body that may throw. */
    private interface Body {
        void run(Sim sim) throws Exception;
    }

    private static RunResult passed(long seed, Body body) {
        RunResult run = Worlds.run(RunOptions.of(seed), body::run);
        assertThat(run.failure()).describedAs("seed " + seed).isEmpty();
        return run;
    }

    private static List<RunResult> sweep(int seeds, Faults faults) {
        return IntStream.range(0, seeds).mapToObj(seed -> passed(seed, sim -> {
            sim.faults(faults, Echo.start(sim, NODES));
            Thread.sleep(FAULTY);
        })).toList();
    }

    private static long total(List<RunResult> runs, String counter, FaultKind kind) {
        return runs.stream().mapToLong(run -> run.counters().getOrDefault(counter + PlanText.name(kind), 0L)).sum();
    }

    private static long timed(List<RunResult> runs, FaultKind kind) {
        return total(runs, "drawn.", kind) - total(runs, "early.", kind);
    }

    /** The nodes have all the operations that an early fault can wait for, both before and after the call of faults. */
    @Test
    void threeQuartersOfTheSeedsInjectOneFaultByOperation() {
        List<RunResult> runs = IntStream.range(0, 200).mapToObj(seed -> passed(seed, sim -> {
            Node node = sim.node("n").main(() -> {
                while (true) {
                    Files.writeString(Path.of("file"), "text");
                    Thread.sleep(1);
                }
            }).start();
            Thread.sleep(200);
            assertThat(node.isRunning()).isTrue();
            sim.faults(Faults.swarm().only(FaultKind.KILL).pace(Duration.ofDays(1), Duration.ofMillis(1)),
                    List.of(node));
            Thread.sleep(1000);
        })).toList();
        assertThat(runs).allMatch(run -> run.counters().getOrDefault("drawn.kill", 0L) <= 1);
        assertThat(total(runs, "early.", FaultKind.KILL)).isBetween(131L, 169L);
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW_STATEMENT", "ERROR_REPLY", "CUSTOM"}, mode = EnumSource.Mode.EXCLUDE)
    void kindThatIsAskedForIsTheOnlyOneAndIsFelt(FaultKind kind) {
        List<RunResult> runs = sweep(10, Faults.swarm().only(kind).quorum(QUORUM));
        for (FaultKind other : FaultKind.values()) {
            assertThat(total(runs, "drawn.", other) > 0).describedAs(other.name()).isEqualTo(other == kind);
            assertThat(total(runs, "effective.", other) > 0).describedAs(other.name()).isEqualTo(other == kind);
        }
    }

    /**
     * A fault takes 0.4 s of quiet and in seven of ten cases its own 0.6 s: 3 s hold about 3.7. A quarter of the seeds has losses of power
     * alone, and a quarter of the rest has late packets alone. In the others all kinds are alike, so each has its share of them, but for those
     * that the quorum forbids and for the luck of the subsets of kinds. Seeds with steady delays have their own test.
     */
    @Test
    void kindsAreDrawnAsOftenAsOneAnother() {
        List<RunResult> runs = sweep(200, Faults.swarm().with(FaultKind.DISK_ERROR).quorum(QUORUM)).stream()
                .filter(run -> run.counters().getOrDefault(CounterNames.LONGEST_DELAY, 0L) == 0).toList();
        long all = Stream.of(FaultKind.values()).mapToLong(kind -> timed(runs, kind)).sum();
        assertThat((double) all / runs.size()).isBetween(3.0, 4.6);
        for (FaultKind kind : APPLICABLE) {
            long drawn = timed(runs, kind);
            long least =
                    kind == FaultKind.POWER_OFF ? all / 5 : kind == FaultKind.REORDERING ? all / 8 : all / KINDS / 4;
            long most =
                    kind == FaultKind.POWER_OFF ? all / 2 : kind == FaultKind.REORDERING ? all / 3 : all * 3 / KINDS;
            assertThat(drawn).describedAs("drawn " + kind).isBetween(least, most);
            assertThat(total(runs, "effective.", kind)).describedAs("effective " + kind).isGreaterThan(drawn / 2);
        }
    }

    /** There is no other target from which a partition could cut it off. */
    @ParameterizedTest
    @EnumSource(names = {"PARTITION", "PARTITION_ONE_WAY", "RESET", "RESET_ONE_WAY"})
    void loneServerIsCutOffFromAllOthers(FaultKind kind) {
        List<RunResult> runs = LongStream.range(0, 8).mapToObj(seed -> passed(seed, sim -> {
            sim.faults(Faults.swarm().only(kind), Echo.start(sim, 1));
            for (int i = 0; i < 100; i++) {
                Echo.answers("n1");
                Thread.sleep(FAULTY.dividedBy(100));
            }
        })).toList();
        assertThat(total(runs, "effective.", kind)).isPositive();
    }

    @Test
    void quorumIsNeverKilled() {
        Faults kills =
                Faults.swarm().only(FaultKind.KILL).quorum(QUORUM).pace(Duration.ofMillis(50), Duration.ofMillis(200));
        SortedSet<Long> seen = new TreeSet<>();
        for (int seed = 0; seed < 10; seed++) {
            passed(seed, sim -> {
                List<Node> nodes = Echo.start(sim, NODES);
                sim.always("the nodes that run",
                        () -> seen.add(nodes.stream().filter(Node::isRunning).count()) || true);
                sim.faults(kills, nodes);
                Thread.sleep(FAULTY);
            });
        }
        assertThat(seen).containsExactly(3L, 4L, 5L);
    }

    @ParameterizedTest
    @EnumSource
    void healingEndsTheFaultsOfAKind(FaultKind kind) {
        var pause = CustomFault.of("freeze", Node::pause).endingWith(Node::resume);
        assertHealed(1, Faults.swarm().only(kind), kind == FaultKind.CUSTOM ? List.of(pause) : List.of());
    }

    @Test
    void healingEndsAllFaults() {
        IntStream.range(0, 5).forEach(seed -> assertHealed(seed, Faults.swarm(), List.of()));
    }

    /** All nodes run at once, answer as soon as they have started, and nothing strikes any more. A fault would last for seconds. */
    private static void assertHealed(long seed, Faults faults, List<CustomFault> custom) {
        passed(seed, sim -> {
            List<Node> nodes = Echo.start(sim, NODES);
            var statements = nodes.stream().map(WorldAccess.of(sim)::slowStatements).toList();
            sim.faults(faults.pace(Duration.ofMillis(20), Duration.ofSeconds(5)).quorum(1), nodes,
                    custom.toArray(CustomFault[]::new));
            Thread.sleep(FAULTY);
            sim.heal();
            assertThat(nodes).allMatch(Node::isRunning);
            assertThat(statements).noneMatch(SlowStatements::arePossible);
            for (int i = 0; i < 10; i++) {
                Thread.sleep(HEALTHY);
                assertThat(nodes).allMatch(Node::isRunning).allMatch(node -> Echo.answers(node.name(), HEALTHY));
            }
        });
    }

    /** Whatever the nodes do after their start-up, the same timed faults are injected. Without delays, both programs start at once. */
    @Test
    void planIsAFunctionOfTheSeed() {
        List<SortedMap<String, Long>> busy = drawnFor(sim -> Echo.start(sim, NODES));
        List<SortedMap<String, Long>> idle = drawnFor(sim -> start(sim, () -> {
            try (var _ = new ServerSocket(7000)) {
                Thread.sleep(Duration.ofHours(1));
            }
        }));
        assertThat(idle).isEqualTo(busy);
        assertThat(CRASHES).allSatisfy(crash -> assertThat(busy).anyMatch(drawn -> drawn.containsKey(crash)));
    }

    /** A node that was crashed during its start-up is spared the next crash. No other fault changes. */
    @Test
    void nodesThatNeverFinishStartingOnlyGetFewerCrashes() {
        List<SortedMap<String, Long>> started = drawnFor(sim -> Echo.start(sim, NODES));
        List<SortedMap<String, Long>> starting = drawnFor(sim -> start(sim, () -> Thread.sleep(Duration.ofHours(1))));
        assertThat(starting).isNotEqualTo(started);
        for (int seed = 0; seed < started.size(); seed++) {
            for (String crash : CRASHES) {
                assertThat(starting.get(seed).getOrDefault(crash, 0L))
                        .isLessThanOrEqualTo(started.get(seed).getOrDefault(crash, 0L));
                starting.get(seed).remove(crash);
                started.get(seed).remove(crash);
            }
        }
        assertThat(starting).isEqualTo(started);
    }

    private interface Cluster {
        List<Node> start(Sim sim) throws InterruptedException;
    }

    private static List<Node> start(Sim sim, Node.Main main) throws InterruptedException {
        List<Node> nodes = sim.nodes("n", NODES);
        nodes.forEach(node -> node.main(main).start());
        Thread.sleep(5);
        return nodes;
    }

    /** Returns the number of timed faults of each kind, for each of ten seeds. Steady delays are off, because they depend on the traffic. */
    private static List<SortedMap<String, Long>> drawnFor(Cluster cluster) {
        return IntStream.range(0, 10).mapToObj(seed -> drawn(Simulator.seed(seed).delays(Delays.NONE).run(sim -> {
            sim.faults(
                    Faults.swarm().without(FaultKind.SLOW_LINK).quorum(QUORUM).pace(Duration.ofMillis(20),
                            Duration.ofMillis(50)),
                    cluster.start(sim));
            Thread.sleep(FAULTY.dividedBy(3));
        }))).toList();
    }

    private static SortedMap<String, Long> drawn(RunResult run) {
        SortedMap<String, Long> drawn = new TreeMap<>(run.counters());
        drawn.keySet().removeIf(counter -> !counter.startsWith("drawn."));
        drawn.replaceAll(
                (counter, count) -> count - run.counters().getOrDefault(counter.replace("drawn.", "early."), 0L));
        drawn.values().removeIf(count -> count == 0);
        return drawn;
    }
}

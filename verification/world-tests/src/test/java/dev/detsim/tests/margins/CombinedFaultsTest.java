package dev.detsim.tests.margins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which steady delays and outages the seeds choose for a leader that calls two followers. */
@Tag("slow")
class CombinedFaultsTest {
    private static final long MILLI = 1_000_000;
    private static final Faults FAULTS = Faults.swarm().without(FaultKind.KILL, FaultKind.POWER_OFF);

    @TempDir
    Path directory;

    /** The faults last for 60 of the leader's timeouts. */
    private static SimBody cluster(Faults faults, Duration timeout) {
        return sim -> {
            List<Node> nodes = sim.nodes("n", 3);
            nodes.subList(1, 3).forEach(node -> node.main(() -> {
                while (true) {
                    sim.network().mailbox().answer(sim.network().mailbox().receive(String.class), true);
                }
            }).start());
            nodes.getFirst().main(() -> lead(sim, timeout)).start();
            sim.faults(faults, nodes);
            Thread.sleep(timeout.multipliedBy(60));
        };
    }

    private static void lead(Sim sim, Duration timeout) throws InterruptedException {
        for (int round = 0;; round++, Thread.sleep(Math.min(timeout.toMillis(), 500))) {
            try {
                sim.network().mailbox().ask("n" + (2 + round % 2), "ping", Boolean.class, timeout);
            } catch (TimeoutException noAnswer) {
                // The leader calls the other follower.
            }
        }
    }

    /** Returns the faults of each seed. */
    private List<List<FaultEvent>> faults(int seeds, SimBody body) throws IOException {
        var all = new ArrayList<List<FaultEvent>>();
        for (int seed = 0; seed < seeds; seed++) {
            Simulator.seed(seed).timeLimit(Duration.ofMinutes(11)).planTo(directory.resolve("plan")).run(body);
            all.add(PlanText.parse(Files.readString(directory.resolve("plan"))).faults().orElseThrow());
        }
        return all;
    }

    private List<FaultEvent> allFaults(int seeds, Faults faults) throws IOException {
        return faults(seeds, cluster(faults, Duration.ofMillis(150))).stream().flatMap(List::stream).toList();
    }

    private static List<FaultEvent> delays(List<FaultEvent> faults) {
        return faults.stream().filter(fault -> fault.steady().isPresent()).toList();
    }

    private static List<FaultEvent> during(FaultEvent delay, List<FaultEvent> faults) {
        return faults.stream().filter(fault -> fault.isTimed() && fault.at() > delay.at() && fault.at() <= delay.end())
                .toList();
    }

    /** The tolerance is three standard deviations. A target that was chosen at random would be the leader in a third of the cases. */
    @Test
    void aFifthOfTheSeedsDelayTheLeaderAndThenCutItOff() throws IOException {
        var seeds = faults(200, cluster(FAULTS, Duration.ofMillis(150))).stream()
                .filter(faults -> !delays(faults).isEmpty()).toList();
        var outages = new ArrayList<FaultEvent>();
        seeds.forEach(faults -> delays(faults).forEach(delay -> {
            assertThat(during(delay, faults)).hasSizeLessThan(2).allMatch(
                    outage -> outage.targets().equals(delay.targets()) && outage.end() == delay.end());
            assertThat(faults)
                    .noneMatch(other -> other.disables() && other.at() < delay.at() && other.end() > delay.at()
                            && other.isTimed());
            outages.addAll(during(delay, faults));
        }));

        assertThat(seeds.size()).isCloseTo(40, within(17));
        assertThat(outages.stream().map(FaultEvent::kind).distinct())
                .containsExactlyInAnyOrder(FaultKind.PARTITION, FaultKind.PARTITION_ONE_WAY, FaultKind.PAUSE);
        assertThat(outages.stream().filter(outage -> outage.targets().contains("n1")).count())
                .isGreaterThan(outages.size() * 6L / 10);
    }

    /** A fault of the right length has a delay this close to the timeout by chance in about one case of 15. */
    @ParameterizedTest
    @ValueSource(ints = {150, 10_000})
    void delaysComeCloseToTheTimeout(int millis) throws IOException {
        var delays = faults(100, cluster(FAULTS.withLongOutages(), Duration.ofMillis(millis))).stream()
                .flatMap(faults -> delays(faults).stream()).filter(delay -> delay.duration() > 4 * MILLI * millis
                        && delay.duration() < 16 * MILLI * millis)
                .map(FaultEvent::strength).toList();

        assertThat(delays.stream().filter(delay -> delay >= millis * 0.9 && delay < millis).count())
                .isGreaterThan(delays.size() / 7);
        assertThat(delays).anyMatch(delay -> delay > millis).anyMatch(delay -> delay < millis * 0.7);
    }

    @Test
    void onlyEnabledKindsAreInjected() throws IOException {
        assertThat(delays(allFaults(30, FAULTS.without(FaultKind.SLOW_LINK)))).isEmpty();
        assertThat(allFaults(30, FAULTS.only(FaultKind.SLOW_LINK))).anyMatch(fault -> fault.steady().isPresent())
                .allMatch(fault -> fault.kind() == FaultKind.SLOW_LINK);
        assertThat(allFaults(30, FAULTS.only(FaultKind.SLOW_LINK, FaultKind.PAUSE)).stream().map(FaultEvent::kind)
                .distinct()).containsExactlyInAnyOrder(FaultKind.SLOW_LINK, FaultKind.PAUSE);
    }

    @Test
    void noNodeIsDelayedIfTheQuorumNeedsAll() throws IOException {
        assertThat(allFaults(30, FAULTS.quorum(3))).isNotEmpty().noneMatch(FaultEvent::disables);
    }

    @Test
    void thePaceBoundsDelaysAndOutages() throws IOException {
        var faults = allFaults(30, FAULTS.pace(Duration.ofMillis(100), Duration.ofMillis(25)));

        assertThat(delays(faults)).isNotEmpty()
                .allMatch(delay -> delay.strength() <= 50 && delay.duration() <= 200 * MILLI);
        assertThat(faults).allMatch(fault -> fault.steady().isPresent() || fault.duration() <= 100 * MILLI);
    }

    @Test
    void targetsThatSendNothingKeepTheirFaults() throws IOException {
        assertThat(faults(30, sim -> {
            sim.faults(FAULTS, List.of(sim.node("idle").main(() -> Thread.sleep(Long.MAX_VALUE)).start()));
            Thread.sleep(5000);
        })).allMatch(faults -> delays(faults).isEmpty());
    }

    /** A long delay also changes the workload's timetable, which the plan does not list. */
    @Test
    void aPlanRepeatsTheRun() throws IOException {
        SimBody body = sim -> RenewedLease.run(sim, false);
        Path plan = directory.resolve("plan");
        int longDelays = 0;
        for (int seed = 0; seed < 25; seed++) {
            RunResult run = Simulator.seed(seed).planTo(plan).run(body);
            assertThat(Simulator.plan(plan).run(body).hash()).as("seed " + seed).isEqualTo(run.hash());
            longDelays += delays(PlanText.parse(Files.readString(plan)).faults().orElseThrow()).stream()
                    .anyMatch(delay -> delay.duration() > 10_000 * MILLI) ? 1 : 0;
        }
        assertThat(longDelays).isPositive();
    }
}

package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.CustomFault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The seed schedules the faults that a test defines, and plans keep them. */
class CustomFaultTest {
    private static final String HEAD = "format 9\noption others inherited\nseed 1\ndelays none\nfaults listed\n";

    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;

    private static List<Node> cluster(Sim sim) {
        return sim.nodes("n", 3).stream().map(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start()).toList();
    }

    private static SimBody withFaults(Faults faults, CustomFault... custom) {
        return sim -> {
            sim.faults(faults, cluster(sim), custom);
            Thread.sleep(10_000);
            sim.heal();
        };
    }

    private static SimBody withOnly(CustomFault... custom) {
        return withFaults(Faults.swarm().only(FaultKind.CUSTOM), custom);
    }

    private CustomFault removal() {
        return CustomFault.of("remove", node -> {
            log.add("remove " + node.name());
            Thread.sleep(100);
        }).endingWith(node -> log.add("add " + node.name()));
    }

    private RunResult runPlan(String lines, SimBody body) throws IOException {
        return Simulator.plan(Files.writeString(directory.resolve("plan.txt"), HEAD + lines)).result(body);
    }

    private String planOf(long seed, SimBody body) throws IOException {
        Path file = directory.resolve(seed + ".plan");
        long hash = Simulator.seed(seed).planTo(file).run(body).hash();
        assertThat(Simulator.plan(file).run(body).hash()).as("seed %d", seed).isEqualTo(hash);
        return Files.readString(file);
    }

    @Test
    void eachStartIsFollowedByItsEndAndNothingFollowsHealing() {
        for (int seed = 0; seed < 10; seed++) {
            Simulator.seed(seed).run(sim -> {
                withOnly(removal()).run(sim);
                log.add("healed");
                Thread.sleep(10_000);
            });
        }
        assertThat(String.join(",", log) + ",").matches("((remove (n\\d),add \\3,)+healed,){10}");
        assertThat(log).contains("remove n1", "remove n2", "remove n3");
    }

    @Tag("slow")
    @Test
    void nineSeedsInTenHaveIt() {
        var body = withFaults(Faults.swarm().only(FaultKind.PAUSE), removal());
        assertThat(IntStream.range(0, 200)
                .filter(seed -> Simulator.seed(seed).run(body).counters().containsKey("drawn.custom remove")).count())
                .isBetween(167L, 193L);
    }

    @Tag("slow")
    @Test
    void itsPlanGivesTheSameRunAndTheBuiltInFaultsStayTheSame() throws IOException {
        var faults = Faults.swarm().only(FaultKind.KILL, FaultKind.PAUSE);
        var plans = new StringBuilder();
        for (int seed = 0; seed < 8; seed++) {
            String plan = planOf(seed, withFaults(faults, removal(), CustomFault.of("restart", Node::restart)));
            assertThat(builtInFaults(plan)).isNotEmpty().isEqualTo(builtInFaults(planOf(seed, withFaults(faults))));
            plans.append(plan);
        }
        assertThat(plans).containsPattern("\nfault custom remove n\\d at [\\d.]+s for \\d\\.\\d+s\n")
                .containsPattern("\nfault custom remove n\\d at [\\d.]+s for 0s\n")
                .containsPattern("\nfault custom restart n\\d at [\\d.]+s for 0s\n");
    }

    private static List<String> builtInFaults(String plan) {
        return plan.lines().filter(line -> line.matches("fault (?!custom).* at .*")).toList();
    }

    /** At its usual pace, each of these outages would have ten occurrences or more, on any nodes. */
    @Tag("slow")
    @Test
    void aLongOutageHasFewOccurrencesAndUsuallyGetsThemAll() throws IOException {
        var partitions = Faults.swarm().only(FaultKind.PARTITION).withLongOutages();
        SimBody body = sim -> {
            sim.faults(partitions, cluster(sim), CustomFault.of("snapshot", node -> log.add(node.name())));
            Thread.sleep(200_000);
        };
        int outages = 0;
        int aimedAt = 0;
        for (int seed = 0; seed < 40; seed++) {
            var faults = PlanText.parse(planOf(seed, body)).faults().orElseThrow();
            for (var outage : faults.stream().filter(fault -> fault.duration() > 20e9 && fault.end() < 200e9)
                    .toList()) {
                var during = faults.stream().filter(fault -> fault.custom().isPresent() && fault.at() > outage.at()
                        && fault.at() < outage.end()).toList();
                assertThat(during).as("seed %d", seed).hasSizeLessThan(30);
                if (during.size() > 2) {
                    outages++;
                    aimedAt += during.stream().allMatch(fault -> fault.targets().equals(outage.targets())) ? 1 : 0;
                }
            }
        }
        assertThat(outages).isGreaterThan(15);
        assertThat(aimedAt).isBetween(outages / 2, outages - 1);
    }

    @Test
    void listedOccurrencesWaitForEachOther() throws IOException {
        var run = runPlan("fault custom remove n2 at 1s for 2s\nfault custom remove n1 at 2s for 1s\n",
                withOnly(removal()));
        assertThat(run.failure()).isEmpty();
        assertThat(log).containsExactly("remove n2", "add n2", "remove n1", "add n1");
    }

    @Test
    void theEndFollowsAStartThatHangsAndIsRepeatedUntilItReturns() throws IOException {
        var fault = CustomFault.of("remove", _ -> Thread.sleep(Long.MAX_VALUE)).endingWith(_ -> {
            log.add("add");
            if (log.size() < 3) {
                throw new IOException("no leader");
            }
        });
        var run = runPlan("fault custom remove n2 at 1s for 2s\n", withOnly(fault));
        assertThat(run.failure()).isEmpty();
        assertThat(run.counters()).containsKey("drawn.custom remove").doesNotContainKey("effective.custom remove");
        assertThat(log).hasSize(3);
    }

    @Test
    void aStartThatHangsDoesNotFailATestWithAShortTimeLimit() throws IOException {
        var fault = CustomFault.of("transfer", _ -> Thread.sleep(Long.MAX_VALUE));
        assertThat(runPlan("time-limit 20s\nfault custom transfer n2 at 9s for 0s\n", withOnly(fault)).failure())
                .isEmpty();
    }

    @Test
    void anEndThatNeverReturnsFailsTheTest() throws IOException {
        var fault = removal().endingWith(_ -> {
            throw new IOException("no leader");
        });
        assertThat(runPlan("fault custom remove n2 at 1s for 2s\n", withOnly(fault)).failure().orElseThrow())
                .hasMessageStartingWith("the custom fault [remove] on [n2] has not ended ")
                .hasMessageEndingWith("the last exception was java.io.IOException: no leader");
    }

    @Test
    void aFailedAssertionFailsTheTestEvenIfItIsWrapped() throws IOException {
        var fault = CustomFault.of("check", _ -> {
            throw new ExecutionException(new AssertionError("two leaders"));
        });
        assertThat(runPlan("fault custom check n2 at 1s for 0s\n", withOnly(fault)).failure().orElseThrow())
                .hasMessageContaining("two leaders");
    }

    @Test
    void aPlanWithAFaultThatTheTestNoLongerHasIsRejected() throws IOException {
        for (SimBody body : List.<SimBody>of(withOnly(removal()), _ -> Thread.sleep(1))) {
            assertThat(runPlan("fault custom evict n2 at 1s for 2s\n", body).failure().orElseThrow())
                    .hasMessageContainingAll("the custom fault [evict], which the test does not pass to sim.faults",
                            "Rename the fault in the plan");
        }
        assertThat(runPlan("fault custom remove n9 at 1s for 2s\n", withOnly(removal())).failure().orElseThrow())
                .hasMessageContaining("unknown node [n9]");
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> CustomFault.of("remove a member", Node::kill))
                .hasMessageContaining("[remove a member]: expected up to 60 letters");
        assertThat(Simulator.seed(0).result(withOnly()).failure().orElseThrow())
                .hasMessageContaining("there is no custom fault");
        assertThat(Simulator.seed(0).result(withOnly(removal(), removal())).failure().orElseThrow())
                .hasMessageContaining("[remove, remove]: expected distinct names");
        assertThatThrownBy(() -> PlanText.parse(HEAD + "fault custom remove n1,n2 at 1s for 2s"))
                .hasMessageContaining("fault custom NAME NODE at 1.5s for 0.2s");
    }
}

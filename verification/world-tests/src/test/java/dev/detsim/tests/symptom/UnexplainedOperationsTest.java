package dev.detsim.tests.symptom;

import static dev.detsim.tests.symptom.EchoClient.Trait.CONNECTS_LAZILY;
import static dev.detsim.tests.symptom.EchoClient.Trait.FAILS_PENDING;
import static dev.detsim.tests.symptom.EchoClient.Trait.FORGETS_PENDING;
import static dev.detsim.tests.symptom.EchoClient.Trait.READS_ONE_REPLY;
import static dev.detsim.tests.symptom.EchoClient.Trait.REJECTS_WHILE_DISCONNECTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.SymptomError;
import dev.detsim.Verdict;
import dev.detsim.tests.symptom.EchoClient.Trait;
import dev.detsim.workload.UniqueIdWorkload;
import dev.detsim.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fault excuses a failed or slow operation only if it can have caused that. */
class UnexplainedOperationsTest {
    private static final String THROWS = "no fault explains that the operation next throws";
    private static final String WAITS =
            "no fault explains that the operation next keeps waiting after its connection has ended";
    private static final Verdict LATE = Verdict.delay(Duration.ofMillis(20));

    /** The faults of a run, which begin in its first second. */
    @FunctionalInterface
    private interface Script {
        void run(Sim sim, Node server) throws Exception;
    }

    /** Runs a workload beside a script. Each client starts an operation every 33 ms. */
    private static void run(Sim sim, Node server, Script script, Workload<?, ?, ?> workload) throws Exception {
        var faults = new FutureTask<>(() -> {
            Thread.sleep(500);
            script.run(sim, server);
            return true;
        });
        new Thread(faults).start();
        workload.operations(150).duration(Duration.ofSeconds(5)).run(sim);
        faults.get();
    }

    private static SimBody scripted(int clients, Script script, Trait... traits) {
        return sim -> {
            Node server = EchoClient.startServer(sim, "server");
            var client = new EchoClient("server", new AtomicLong(), traits);
            run(sim, server, script, staggered(_ -> client).clients(clients));
        };
    }

    /** Returns a workload whose clients send one after the other, so that a fault can hit a single request. */
    private static UniqueIdWorkload staggered(IntFunction<EchoClient> clients) {
        return new UniqueIdWorkload(index -> () -> {
            Thread.sleep(10L * index);
            return clients.apply(index).next();
        });
    }

    private static List<String> notices(Script script, Trait... traits) {
        return Runs.bugs(Runs.of(scripted(3, script, traits)));
    }

    private static Script hold(long millis) {
        return (sim, server) -> {
            try (var _ = sim.network().from(server).hold()) {
                Thread.sleep(millis);
            }
        };
    }

    /** Returns a script that gives one reply a verdict, resets the connection before the reply has arrived, and injects a further fault. */
    private static Script duringRequest(Verdict verdict, Script fault) {
        return (sim, server) -> {
            var replied = new CompletableFuture<Boolean>();
            try (var _ = sim.network().from(server)
                    .rule(packet -> packet.length() > 0 && replied.complete(true) ? verdict : Verdict.PASS)) {
                replied.get();
            }
            Thread.sleep(2);
            sim.network().from(server).reset();
            fault.run(sim, server);
        };
    }

    private static Script down(long millis) {
        return duringRequest(LATE, (_, server) -> {
            server.kill();
            Thread.sleep(millis);
            server.start();
        });
    }

    @Test
    void aShortDelayDoesNotExplainAFailure() {
        assertThat(notices(hold(80), READS_ONE_REPLY)).singleElement().asString().matches(THROWS + """
                : java.util.concurrent.TimeoutException
                faults on its path: \\[hold on packets from server]
                they have only caused delays of up to \\S+ ms, and no known timeout is under 400 ms""");
        assertThat(notices(hold(80))).isEmpty();
    }

    @Test
    void aLongDelayDoes() {
        assertThat(notices(hold(4000))).isEmpty();
        assertThat(notices(hold(200), READS_ONE_REPLY)).isEmpty();
    }

    @Test
    void aFaultThatMeetsNoPacketExplainsNothing() {
        Script elsewhere = (sim, server) -> {
            try (var _ = sim.network().partition(List.of(server), List.of(sim.node("idle")))) {
                hold(80).run(sim, server);
            }
        };

        assertThat(notices(elsewhere, READS_ONE_REPLY)).singleElement().asString()
                .contains("faults on its path: [hold on packets from server]\n");
    }

    /** Each operation needs so many round trips. It has a timer that no wait shows. */
    private static List<String> withTimer(long millis, int roundTrips, Script script) {
        var symptoms = Runs.of(sim -> {
            Node server = EchoClient.startServer(sim, "server");
            var client = new EchoClient("server", new AtomicLong());
            run(sim, server, script, new UniqueIdWorkload(_ -> () -> {
                var result = new CompletableFuture<Long>().orTimeout(millis, TimeUnit.MILLISECONDS);
                new Thread(new FutureTask<>(() -> {
                    for (int i = 1; i < roundTrips; i++) {
                        client.next();
                    }
                    return result.complete(client.next());
                })).start();
                return result.get();
            }).clients(1));
        });
        assertThat(Runs.texts(symptoms)).anyMatch(text -> text.contains("TimeoutException"));
        return Runs.bugs(symptoms);
    }

    @Test
    void aShortDelayExplainsAShortTimeout() {
        assertThat(withTimer(33, 1, hold(90))).isEmpty();
    }

    @Test
    void theDelaysOfManyRoundTripsAddUp() {
        assertThat(withTimer(505, 20, (sim, server) -> {
            try (var _ = sim.network().from(server).slow(Duration.ofMillis(40), Duration.ofMillis(40))) {
                Thread.sleep(1500);
            }
        })).isEmpty();
    }

    @Test
    void anOperationMustNotWaitWhileLaterOnesAreRejected() {
        assertThat(notices(down(4000), REJECTS_WHILE_DISCONNECTED)).singleElement().asString().matches(WAITS + """
                : java.util.concurrent.TimeoutException
                faults on its path: \\[.*; kill of server]
                its process was told that the connection with \\[server] had ended, and it waited another \\S+ s, \
                while a later operation failed without such a wait""");
    }

    @Test
    void thatWaitCountsEvenIfTheRestartEndsItBeforeTheTimeout() {
        assertThat(notices(down(1500), REJECTS_WHILE_DISCONNECTED)).singleElement().asString().startsWith(WAITS + "\n");
    }

    @Test
    void anOperationMustNotWaitWhileItsServerAnswersLaterOnes() {
        assertThat(notices(down(0), FORGETS_PENDING)).singleElement().asString().startsWith(WAITS)
                .endsWith("while that node answered a later operation");
    }

    @Test
    void anOperationMustNotWaitWhileItsProcessDoesNothing() {
        assertThat(Runs.bugs(Runs.of(scripted(1, down(0), FORGETS_PENDING, CONNECTS_LAZILY)))).singleElement()
                .asString().startsWith(WAITS).endsWith("while the process sent nothing");
    }

    @Test
    void theWorkloadsTimeoutEndsSuchAWaitToo() {
        assertThat(Runs.bugs(Runs.of(sim -> {
            Node server = EchoClient.startServer(sim, "server");
            var client = new EchoClient("server", new AtomicLong(), FORGETS_PENDING);
            run(sim, server, down(0), staggered(_ -> client).timeout(Duration.ofSeconds(2)));
        }))).singleElement().asString().startsWith(WAITS + "\n");
    }

    @Test
    void aClientMayFailItsRequestsOrQueueThem() {
        assertThat(notices(down(4000), REJECTS_WHILE_DISCONNECTED, FAILS_PENDING)).isEmpty();
        assertThat(notices(down(4000))).isEmpty();
        assertThat(notices(down(1500))).isEmpty();
    }

    @Test
    void theAnswersOfAnotherServerAreNoEvidence() {
        assertThat(Runs.bugs(Runs.of(sim -> {
            Node server = EchoClient.startServer(sim, "one");
            EchoClient.startServer(sim, "other");
            var numbers = new AtomicLong();
            var clients = List.of(new EchoClient("one", numbers), new EchoClient("other", numbers));
            run(sim, server, down(4000), staggered(clients::get).clients(2));
        }))).isEmpty();
    }

    @Test
    void aFaultThatNoProcessHearsOfExplainsAWait() {
        assertThat(notices(duringRequest(LATE, (sim, server) -> {
            try (var _ = sim.network().from(server).cut()) {
                Thread.sleep(4000);
            }
        }), REJECTS_WHILE_DISCONNECTED)).isEmpty();
    }

    @Test
    void soDoesOneBeforeTheEndOfTheConnection() {
        assertThat(notices(duringRequest(Verdict.LOSE, (_, _) -> {}), FORGETS_PENDING)).isEmpty();
        assertThat(notices(duringRequest(LATE, (_, _) -> {}), FORGETS_PENDING)).hasSize(1);
    }

    @Test
    void aWaitCanFailTheRunAndBeIgnoredByItsName() {
        SimBody body = scripted(3, down(0), FORGETS_PENDING);

        assertThat(Runs.under("fail", body).failure()).containsInstanceOf(SymptomError.class);
        assertThat(Runs.under("fail,-wait.next", body).failure()).isEmpty();
    }

    private static SimBody withRandomFaults(Trait... traits) {
        return sim -> {
            Node server = EchoClient.startServer(sim, "server");
            var client = new EchoClient("server", new AtomicLong(), traits);
            sim.faults(Faults.swarm(), List.of(server));
            new UniqueIdWorkload(_ -> client::next).run(sim);
        };
    }

    private static List<String> sweep(Trait... traits) {
        return LongStream.range(0, 100).mapToObj(seed -> Simulator.seed(seed).run(withRandomFaults(traits)))
                .flatMap(run -> Runs.bugs(run.recording().symptoms()).stream()).toList();
    }

    @Tag("slow")
    @Test
    void randomFaultsShowEachBug() {
        assertThat(sweep(READS_ONE_REPLY)).filteredOn(notice -> notice.startsWith(THROWS)).hasSizeGreaterThan(2);
        assertThat(sweep(REJECTS_WHILE_DISCONNECTED)).hasSizeGreaterThan(2).allMatch(text -> text.startsWith(WAITS));
        assertThat(sweep(FORGETS_PENDING)).hasSizeGreaterThan(2).allMatch(text -> text.startsWith(WAITS));
    }

    @Tag("slow")
    @Test
    void randomFaultsGiveCorrectClientsNoNotice() {
        assertThat(sweep()).isEmpty();
        assertThat(sweep(REJECTS_WHILE_DISCONNECTED, FAILS_PENDING)).isEmpty();
    }

    @Tag("slow")
    @Test
    void someSeedsHaveOnlyMildFaultsAndTheirPlansReplay(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("plan");
        int delays = 0;
        int ends = 0;
        for (int seed = 0; seed < 100; seed++) {
            RunResult run = Simulator.seed(seed).planTo(plan).run(withRandomFaults());
            var kinds = run.counters().keySet().stream().filter(name -> name.startsWith("drawn.")).toList();
            delays += kinds.equals(List.of("drawn.hold", "drawn.pause")) ? 1 : 0;
            ends += !kinds.isEmpty() && List.of("drawn.kill", "drawn.reset").containsAll(kinds) ? 1 : 0;

            assertThat(Simulator.plan(plan).run(withRandomFaults()).hash()).as("seed " + seed).isEqualTo(run.hash());
        }
        assertThat(List.of(delays, ends)).allSatisfy(seeds -> assertThat(seeds).isBetween(2, 17));
    }
}

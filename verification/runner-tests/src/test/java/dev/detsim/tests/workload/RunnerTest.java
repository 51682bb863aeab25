package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.check.Delivery;
import dev.detsim.check.Operation;
import dev.detsim.check.Ordering;
import dev.detsim.check.SetOp;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the runner treats unknown outcomes, dead systems and bad options. */
class RunnerTest {
    private final Set<Long> stored = new ConcurrentSkipListSet<>();

    private interface Add {
        void run(long element) throws Exception;
    }

    private SetWorkload set(Add add) {
        return set(add, () -> stored);
    }

    private static SetWorkload set(Add add, Callable<Collection<Long>> read) {
        return new SetWorkload(client -> new SetWorkload.Client() {
            @Override
            public void add(long element) throws Exception {
                add.run(element);
            }

            @Override
            public Collection<Long> read() throws Exception {
                return read.call();
            }
        });
    }

    private static String failureOf(SimBody body) {
        return Simulator.seed(0).result(body).failure().orElseThrow().toString();
    }

    private void addAndSometimesThrow(long element) throws IOException {
        if (element % 3 != 0) {
            stored.add(element);
        }
        if (element % 3 == 0 || element % 4 == 0) {
            throw new IOException("no answer");
        }
    }

    @Simulation(seeds = 3)
    void anOperationThatThrowsMayOrMayNotHaveHappened(Sim sim) throws Exception {
        var history = set(this::addAndSometimesThrow).clients(2).run(sim);

        assertThat(history.operations()).filteredOn(Operation::isOpen).hasSizeGreaterThan(50);
    }

    @Test
    void anOperationThatIsSaidNeverToHaveHappenedMustNotShow() {
        assertThat(failureOf(sim -> set(this::addAndSometimesThrow).clients(2).neverHappened(e -> true).run(sim)))
                .contains("unexpected: ", "although its write failed", "-> failed");
    }

    @Simulation(seeds = 3)
    void aClientContinuesAfterACallThatNeverReturns(Sim sim) throws Exception {
        var history = set(element -> {
            stored.add(element);
            if (element % 20 == 0) {
                new Semaphore(0).acquireUninterruptibly();
            }
        }).clients(1).timeout(Duration.ofMillis(300)).run(sim);

        assertThat(history.operations()).hasSizeGreaterThan(70).filteredOn(Operation::isOpen).hasSizeBetween(2, 5);
    }

    @Simulation(seeds = 5)
    void aKilledClientConnectsAgainOnItsNode(Sim sim) throws Exception {
        var nodes = sim.nodes("client", 2);
        var hosts = new CopyOnWriteArrayList<String>();
        var next = new AtomicLong();
        sim.faults(Faults.swarm().only(FaultKind.KILL), nodes);

        new UniqueIdWorkload(client -> {
            hosts.add(client + " on " + InetAddress.getLocalHost().getHostName());
            return () -> {
                Thread.sleep(50);
                return next.incrementAndGet();
            };
        }).clients(nodes).run(sim);

        assertThat(hosts).hasSizeGreaterThan(3).containsOnly("0 on client1", "1 on client2");
    }

    @Simulation(seeds = 2)
    void aNodeThatIsDownAtTheStartKeepsItsProgram(Sim sim) throws Exception {
        var starts = new AtomicLong();
        var node = sim.node("member").main(() -> Thread.sleep(3_600_000 + starts.incrementAndGet())).start();
        Thread.sleep(1000);
        node.powerOff();
        var _ = Executors.newSingleThreadScheduledExecutor().schedule(node::start, 2, TimeUnit.SECONDS);

        set(stored::add).clients(List.of(node)).run(sim);

        assertThat(starts).hasValue(2);
    }

    @Simulation(seeds = 1)
    void aLongBacklogIsReceivedInTime(Sim sim) throws Exception {
        var messages = new ConcurrentLinkedQueue<Long>();

        QueueWorkload.queue(Delivery.EXACTLY_ONCE, Ordering.TOTAL, client -> new QueueWorkload.Client() {
            @Override
            public void send(long message) {
                messages.add(message);
            }

            @Override
            public void poll(LongConsumer handler) {
                if (sim.now().toSeconds() >= 10 && !messages.isEmpty()) {
                    handler.accept(messages.remove());
                }
            }
        }).clients(1).operations(1000).recovery(Duration.ofSeconds(1)).run(sim);

        assertThat(messages).isEmpty();
    }

    @Tag("slow")
    @Simulation(seeds = 3)
    void everyConnectionIsClosedByTheThreadThatOpenedIt(Sim sim) throws Exception {
        var open = new CopyOnWriteArrayList<Thread>();
        var next = new AtomicLong();

        new UniqueIdWorkload(client -> {
            open.add(Thread.currentThread());
            return new UniqueIdWorkload.Client() {
                @Override
                public Object next() throws IOException {
                    long id = next.incrementAndGet();
                    if (id % 7 == 0) {
                        throw new IOException("reset");
                    }
                    return id;
                }

                @Override
                public void close() {
                    assertThat(open.remove(Thread.currentThread())).isTrue();
                }
            };
        }).run(sim);

        assertThat(open).isEmpty();
    }

    @Test
    void aDeadSystemFailsWithItsException() {
        assertThat(failureOf(
                sim -> new UniqueIdWorkload(client -> () -> new Socket(InetAddress.getLoopbackAddress(), 7000))
                        .run(sim)))
                .contains("too few operations succeeded: 0 of ", "expected at least 30", "ConnectException");
    }

    @Test
    void aSystemThatHangsFails() {
        assertThat(failureOf(sim -> new UniqueIdWorkload(client -> () -> new SynchronousQueue<>().take()).run(sim)))
                .contains("too few operations succeeded: 0 of ", "[next] took more than 5000 ms");
    }

    @Test
    void aSystemThatDiesForGoodFailsAlthoughItWorkedAtFirst() {
        assertThat(failureOf(sim -> {
            var server = new Server(sim);
            var next = new AtomicLong();
            new UniqueIdWorkload(client -> () -> server.call(() -> {
                if (next.get() == 200) {
                    server.node.kill();
                }
                return next.incrementAndGet();
            })).run(sim);
        })).contains("too few operations succeeded", "still waiting").doesNotContain("expected at least");
    }

    @Test
    void aKindOfOperationThatNeverSucceedsFails() {
        assertThat(failureOf(sim -> set(element -> Long.parseLong("typo")).run(sim)))
                .contains("these operations never succeeded: add", "NumberFormatException");
    }

    @Test
    void anAssertionOfTheClientFailsTheTest() {
        assertThat(failureOf(sim -> set(element -> assertThat(element).as("own check").isLessThan(20)).run(sim)))
                .contains("own check");
    }

    private SetWorkload withLaggingReplica() {
        var replication = Executors.newSingleThreadScheduledExecutor();
        return set(element -> {
            var _ = replication.schedule(() -> stored.add(element), 20, TimeUnit.SECONDS);
        });
    }

    @Tag("slow")
    @Simulation(seeds = 3)
    void aReplicaMayCatchUpDuringTheRecovery(Sim sim) throws Exception {
        withLaggingReplica().run(sim);

        assertThat(sim.now()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(40));
    }

    @Test
    void whatIsMissingAfterTheRecoveryIsLost() {
        assertThat(failureOf(sim -> withLaggingReplica().recovery(Duration.ofSeconds(5)).run(sim)))
                .contains("lost: a final read lacks");
    }

    @Tag("slow")
    @Simulation(seeds = 2)
    void episodesHaveTheirOwnOperations(Sim sim) throws Exception {
        var nodes = sim.nodes("client", 2);
        var inputs = new HashSet<List<SetOp>>();

        sim.episodes(3, number -> {
            stored.clear();
            inputs.add(set(stored::add).clients(nodes).episode(number).run(sim).operations().stream()
                    .filter(each -> each.client().equals("client1")).map(Operation::input).toList());
        });

        assertThat(inputs).hasSize(3);
    }

    @Test
    void aPlanRunsOnlyTheClientsAndOperationsThatItLists() {
        var plan = PlanText.parse("""
                format 8
                operations listed
                operation client2
                operation client2/31 next
                operation client3/2 next
                """);
        var starts = new ArrayList<String>();

        var run = Worlds.run(RunOptions.of(0).planned(plan), sim -> new UniqueIdWorkload(client -> () -> {
            starts.add("client " + client + " at " + sim.now().toSeconds());
            return starts.size();
        }).run(sim));

        assertThat(run.failure()).isEmpty();
        assertThat(starts).as("the operation at its usual time, and one to show the recovery")
                .containsExactly("client 1 at 3", "client 1 at 10");
    }

    @Test
    void badOptionsNameTheirValues() {
        var workload = set(stored::add);

        assertThatThrownBy(() -> workload.clients(0)).hasMessage("the number of clients is [0]: expected 1 or more");
        assertThatThrownBy(() -> workload.clients(List.of())).hasMessageContaining("[0]");
        assertThatThrownBy(() -> workload.duration(Duration.ZERO))
                .hasMessage("the duration of the workload is [PT0S]: expected a positive duration");
        assertThat(failureOf(sim -> new UniqueIdWorkload(client -> Object::new).run(sim)))
                .contains("[java.lang.Object], which has no equals");
    }
}

package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import dev.detsim.workload.Workload;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workloads under long outages and silent connections. */
@SuppressWarnings("AddressSelection") // A node has one address.
class OutagesTest {
    private static final Faults PARTITIONS = Faults.swarm().only(FaultKind.PARTITION);
    private static final Faults SILENCE = Faults.swarm().only(FaultKind.SILENT_CONNECTION);

    /** The front server has one connection to its back end, and no timeout of its own. */
    private static Workload<?, ?, ?> proxied(Sim sim, Faults faults, boolean keepsAlive, boolean reconnects)
            throws Exception {
        Node back = sim.node("back").main(OutagesTest::count).start().awaitPort(7000, Duration.ofSeconds(5));
        var requests = new LinkedBlockingQueue<CompletableFuture<Long>>();
        Node front = sim.node("front").main(() -> {
            do {
                try (var socket = new Socket("back", 7000)) {
                    socket.setKeepAlive(keepsAlive);
                    while (true) {
                        var request = requests.take();
                        socket.getOutputStream().write(0);
                        request.complete(new DataInputStream(socket.getInputStream()).readLong());
                    }
                } catch (IOException broken) {
                    Thread.sleep(100);
                }
            } while (reconnects);
        }).start();
        sim.faults(faults, List.of(front, back));
        return new UniqueIdWorkload(_ -> () -> {
            var request = new CompletableFuture<Long>();
            requests.add(request);
            return request.get();
        }).clients(1);
    }

    /** It answers after the request was acknowledged, so that its client has nothing to retransmit meanwhile. */
    private static void count() throws IOException {
        var next = new AtomicLong();
        for (var server = new ServerSocket(7000);;) {
            Socket client = server.accept();
            new Thread(new FutureTask<>(() -> {
                while (client.getInputStream().read() >= 0) {
                    Thread.sleep(80);
                    new DataOutputStream(client.getOutputStream()).writeLong(next.incrementAndGet());
                }
                return 0;
            })).start();
        }
    }

    private static List<RunResult> sweep(int seeds, SimBody body) {
        return IntStream.range(0, seeds).mapToObj(seed -> Simulator.seed(seed).result(body)).toList();
    }

    private static long longest(RunResult run) {
        assertThat(run.failure()).isEmpty();
        return run.counters().getOrDefault(CounterNames.LONGEST_OUTAGE, 0L);
    }

    @Tag("slow")
    @Test
    void aSystemThatReliesOnTcpSurvivesOutagesOfAllScales() {
        assertThat(sweep(100, sim -> proxied(sim, PARTITIONS, false, true).run(sim))).map(OutagesTest::longest)
                .anyMatch(millis -> millis <= 2400).anyMatch(millis -> millis > 10_000 && millis < 30_000)
                .anyMatch(millis -> millis > 105_000);
    }

    @Test
    void aPaceOrADurationTurnsThemOff() {
        Faults paced = PARTITIONS.pace(PARTITIONS.meanQuiet(), PARTITIONS.meanFault());

        assertThat(sweep(10, sim -> proxied(sim, paced, false, true).run(sim))).allMatch(run -> longest(run) <= 2400);
        assertThat(sweep(10, sim -> proxied(sim, PARTITIONS, false, true).duration(Duration.ofSeconds(10)).run(sim)))
                .allMatch(run -> longest(run) <= 2400);
        assertThat(sweep(10,
                sim -> proxied(sim, paced.withLongOutages(), false, true).duration(Duration.ofSeconds(4)).run(sim)))
                .anyMatch(run -> longest(run) > 5000);
    }

    @Test
    void clientsWorkDuringAndAfterAListedOutage() {
        var seconds = new ConcurrentLinkedQueue<Long>();
        var plan = PlanText.parse("format 6\nseed 1\nfaults listed\nfault partition idle at 2s for 60s\n");

        RunResult run = Worlds.run(RunOptions.of(plan), sim -> {
            sim.faults(PARTITIONS, List.of(sim.node("idle")));
            new UniqueIdWorkload(_ -> () -> {
                seconds.add(sim.now().toSeconds());
                return (long) seconds.size();
            }).clients(1).run(sim);
        });

        assertThat(longest(run)).isBetween(59_999L, 60_000L);
        assertThat(seconds).hasSizeLessThanOrEqualTo(101).map(second -> second / 10).contains(0L, 1L, 2L, 3L, 4L, 5L,
                6L, 7L);
    }

    @Tag("slow")
    @Test
    void thePlanOfEachSeedReplays(@TempDir Path directory) throws IOException {
        SimBody body = sim -> proxied(sim, Faults.swarm(), true, true).run(sim);
        Path file = directory.resolve("plan");
        for (int seed = 0; seed < 30; seed++) {
            RunResult run = Worlds.run(RunOptions.of(seed).planWrittenTo(file.toString()), body);

            assertThat(Worlds.run(RunOptions.of(PlanText.parse(Files.readString(file))), body).hash())
                    .as("seed " + seed).isEqualTo(run.hash());
        }
    }

    @Test
    void theRecoverySkipsTheTimeoutsOfTcp() {
        assertThat(sweep(20, sim -> proxied(sim, SILENCE, true, true).run(sim))).allMatch(RunResult::passed);
    }

    @Test
    void aSystemThatTcpWouldNotSaveStillFails() {
        assertThat(sweep(10, sim -> proxied(sim, SILENCE, true, false).run(sim))).noneMatch(RunResult::passed);
        assertThat(sweep(20, sim -> proxied(sim, SILENCE, false, true).run(sim))).anyMatch(RunResult::passed)
                .filteredOn(run -> !run.passed()).isNotEmpty()
                .allSatisfy(run -> assertThat(run.failure().orElseThrow()).hasMessageContaining("is still silent"));
    }

    @Test
    void anUnlockThatHangsDoesNotExcuseABrokenLock() {
        assertThat(sweep(3, sim -> new LockWorkload(_ -> new LockWorkload.Client() {
            @Override
            public boolean tryLock() throws IOException {
                if (sim.now().toSeconds() < 2) {
                    throw new IOException("not ready");
                }
                return true;
            }

            @Override
            public void unlock() {
                if (sim.now().toSeconds() < 2) {
                    new Semaphore(0).acquireUninterruptibly();
                }
            }
        }).run(sim))).allSatisfy(run -> assertThat(run.failure().orElseThrow()).hasMessageStartingWith("two holders"));
    }

    /**
     * The first acquire of client 0 times out, and its clean-up unlocks in the middle of that client's next hold. Client 1 gets the lock once,
     * just before or just after that. Later, the lock is a semaphore.
     */
    private static Workload<?, ?, ?> lateUnlock(Sim sim, boolean isGrantedTooEarly) {
        var attempts = new AtomicLong();
        var held = new CountDownLatch(1);
        var unlocked = new CountDownLatch(1);
        var isGranted = new AtomicBoolean();
        var lock = new Semaphore(1);
        return new LockWorkload(client -> new LockWorkload.Client() {
            @Override
            public boolean tryLock() throws Exception {
                if (sim.now().toSeconds() >= 7) {
                    return lock.tryAcquire();
                }
                if (client == 1) {
                    boolean isFree = (isGrantedTooEarly ? held : unlocked).await(1, TimeUnit.SECONDS);
                    Thread.sleep(1);
                    return isFree && !isGranted.getAndSet(true);
                }
                long attempt = attempts.incrementAndGet();
                if (attempt == 1) {
                    assertThatThrownBy(held::await).isInstanceOf(InterruptedException.class);
                    held.await();
                    Thread.sleep(2);
                    throw new IOException("no reply");
                }
                held.countDown();
                return attempt == 2;
            }

            @Override
            public void unlock() {
                unlocked.countDown();
                lock.release(lock.availablePermits() == 0 ? 1 : 0);
            }
        }).clients(2);
    }

    @Test
    void aHoldCountsUntilALateUnlockBegins() {
        assertThat(sweep(5, sim -> lateUnlock(sim, false).run(sim)))
                .allSatisfy(run -> assertThat(run.failure()).isEmpty());
        assertThat(sweep(5, sim -> lateUnlock(sim, true).run(sim)))
                .allSatisfy(run -> assertThat(run.failure().orElseThrow()).hasMessageStartingWith("two holders"));
    }

    /** The first unlock of client 0 hangs throughout its second hold, and releases its third. Client 1 then gets the lock once. */
    @Test
    void anUnlockThatReturnsDuringALaterHoldExcusesThatHold() {
        assertThat(sweep(3, sim -> {
            var holds = new AtomicLong();
            var third = new Semaphore(0);
            var released = new Semaphore(0);
            var lock = new Semaphore(1);
            new LockWorkload(client -> new LockWorkload.Client() {
                @Override
                public boolean tryLock() throws InterruptedException {
                    if (sim.now().toSeconds() >= 7) {
                        return lock.tryAcquire();
                    }
                    if (client == 1) {
                        return released.tryAcquire(1, TimeUnit.SECONDS);
                    }
                    third.release(holds.incrementAndGet() == 3 ? 1 : 0);
                    return holds.get() <= 3;
                }

                @Override
                public void unlock() throws InterruptedException {
                    if (client == 0 && holds.get() == 1) {
                        third.acquireUninterruptibly();
                        Thread.interrupted();
                        Thread.sleep(1);
                        released.release();
                    }
                    lock.release(lock.availablePermits() == 0 ? 1 : 0);
                }
            }).clients(2).run(sim);
        })).allSatisfy(run -> assertThat(run.failure()).isEmpty());
    }

    /** The lock of a killed client expires, and client 1 takes it. The restarted client then unlocks after an acquire that has failed. */
    @Test
    void theHoldOfAKilledClientEndsAtAnyTime() {
        assertThat(sweep(3, sim -> {
            var nodes = Stream.of("a", "b").map(name -> sim.node(name).main(() -> Thread.sleep(Long.MAX_VALUE)).start())
                    .toList();
            var held = new CountDownLatch(1);
            var isExpired = new AtomicBoolean();
            Thread.ofPlatform().start(new FutureTask<>(() -> {
                held.await();
                Thread.sleep(1);
                nodes.getFirst().kill();
                isExpired.set(true);
                Thread.sleep(2000);
                nodes.getFirst().restart();
                return true;
            }));
            var lock = new Semaphore(1);
            new LockWorkload(client -> new LockWorkload.Client() {
                @Override
                public boolean tryLock() throws IOException {
                    if (sim.now().toSeconds() >= 7) {
                        return lock.tryAcquire();
                    }
                    if (client == 1) {
                        return isExpired.get();
                    }
                    if (isExpired.get()) {
                        throw new IOException("no reply");
                    }
                    held.countDown();
                    return true;
                }

                @Override
                public void unlock() {
                    lock.release(lock.availablePermits() == 0 ? 1 : 0);
                }
            }).clients(nodes).run(sim);
        })).allSatisfy(run -> assertThat(run.failure()).isEmpty());
    }

    @Tag("slow")
    @Test
    void aRebootTakesTimeAlsoAfterAnEarlyFaultAndAtTheEnd() {
        assertThat(sweep(200, sim -> {
            var lastAlive = new AtomicLong(-1000);
            Node node = sim.node("a").main(() -> {
                assertThat(sim.now().toMillis() - lastAlive.get()).isGreaterThanOrEqualTo(100);
                for (;; Thread.sleep(5)) {
                    lastAlive.set(sim.now().toMillis());
                    Files.writeString(Path.of("file"), "x");
                }
            }).start();
            sim.faults(Faults.swarm().only(FaultKind.POWER_OFF), List.of(node));
            Thread.sleep(500);
            sim.heal();
            Thread.sleep(50);
        })).allSatisfy(run -> assertThat(run.failure()).isEmpty());
    }
}

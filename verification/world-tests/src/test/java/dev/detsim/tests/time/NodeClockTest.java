package dev.detsim.tests.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** Clocks of nodes that are wrong. */
class NodeClockTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static void inWorld(SimBody body) {
        Simulator.seed(1).run(body);
    }

    private static Node idle(Sim sim) {
        return sim.node("a").main(() -> Thread.sleep(Duration.ofDays(1))).start();
    }

    /** By how much the clock of a node is ahead of that of the test, in milliseconds. */
    private static long ahead(Node node) throws Exception {
        long here = System.currentTimeMillis();
        return node.call(System::currentTimeMillis) - here;
    }

    @Test
    void aClockJumpsForwardsAndBack() {
        inWorld(sim -> {
            Node node = idle(sim);
            assertThat(ahead(node)).isBetween(0L, 10L);
            node.clock(HOUR, 0);
            assertThat(ahead(node)).isBetween(HOUR.toMillis(), HOUR.toMillis() + 10);
            node.clock(HOUR.negated(), 0);
            assertThat(ahead(node)).isBetween(-HOUR.toMillis(), -HOUR.toMillis() + 10);
        });
    }

    @Test
    void aClockDrifts() {
        inWorld(sim -> {
            Node node = idle(sim).clock(Duration.ZERO, 500);
            Thread.sleep(Duration.ofMinutes(6));
            assertThat(ahead(node)).isBetween(180L, 190L);
        });
    }

    @Test
    void whatMeasuresTimeDoesNotNotice() {
        inWorld(sim -> {
            Node node = idle(sim);
            Thread setter = Thread.ofPlatform().start(() -> jumpBack(node));
            assertThat(node.call(() -> {
                long before = System.nanoTime();
                Thread.sleep(Duration.ofSeconds(2));
                return System.nanoTime() - before;
            })).isBetween(2_000_000_000L, 2_100_000_000L);
            setter.join();
        });
    }

    /** As the kernel does it for a platform thread; a virtual one asks the clock how long it is to wait, and no more. */
    @Test
    void whoWaitsForATimeNoticesAJump() {
        inWorld(sim -> {
            Node node = idle(sim);
            assertThat(awaitMinute(node, HOUR, Thread.ofPlatform())).isBetween(1_000L, 1_100L);
            assertThat(awaitMinute(node, Duration.ofSeconds(-30), Thread.ofPlatform())).isBetween(90_000L, 90_100L);
            assertThat(awaitMinute(node, HOUR, Thread.ofVirtual())).isBetween(60_000L, 60_100L);
        });
    }

    /** How long it takes until the clock shows a minute more, if it jumps after a second, in milliseconds. */
    private static long awaitMinute(Node node, Duration jump, Thread.Builder waiter) throws Exception {
        node.clock(Duration.ZERO, 0);
        Thread setter = Thread.ofPlatform().start(() -> {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            node.clock(jump, 0);
        });
        long waited = node.call(() -> {
            long before = System.nanoTime();
            waiter.start(NodeClockTest::awaitMinute).join();
            return (System.nanoTime() - before) / 1_000_000;
        });
        setter.join();
        return waited;
    }

    private static void awaitMinute() {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        try {
            Date deadline = Date.from(Instant.now().plusSeconds(60));
            assertThat(lock.newCondition().awaitUntil(deadline)).isFalse();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            lock.unlock();
        }
    }

    private static void jumpBack(Node node) {
        LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        node.clock(HOUR.negated(), 0);
    }

    @Test
    void aNodeKeepsItsClockWhenItStartsAgain() {
        inWorld(sim -> {
            Node node = idle(sim).clock(HOUR, 0);
            node.restart();
            Instant started = node.call(() -> ProcessHandle.current().info().startInstant().orElseThrow());
            assertThat(started).isAfter(Instant.now().plus(HOUR).minusSeconds(1));
        });
    }

    @Test
    void aDriftHasLimits() {
        inWorld(sim -> assertThatThrownBy(() -> sim.node("a").clock(HOUR, 2_000_000))
                .hasMessage("clock drift of node [a] is [2000000] microseconds per second: expected -1000000 to"
                        + " 1000000"));
    }
}

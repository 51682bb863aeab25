package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workload.CounterWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/**
 * A follower polls a counter, and serves it for 150 ms. The leader acknowledges an add when the follower has it, or after 200 ms. The bug: the
 * follower counts its 150 ms from the arrival of the value.
 */
final class FollowerReads {
    private static final Duration FRESH = Duration.ofMillis(150);
    private static final Duration PUSH_TIMEOUT = Duration.ofMillis(200);
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);
    private static final long STALE = -1;

    private long total;
    private Duration freshUntil = Duration.ZERO;

    private record Add(long delta) {
    }

    private record Poll(Duration sent) {
    }

    /** {@code polled} is zero if the leader sends it after an add. */
    private record State(long total, Duration polled) {
    }

    private FollowerReads() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        Map<Long, Long> adds = new ConcurrentHashMap<>();
        Node leader = sim.node("leader").main(() -> lead(sim.network().mailbox(), adds)).start();
        Node follower = sim.node("follower").main(() -> new FollowerReads().follow(sim, hasBug)).start();
        sim.faults(Faults.swarm(), List.of(leader, follower));
        Mailbox mailbox = sim.network().mailbox();
        new CounterWorkload(_ -> new CounterWorkload.Client() {
            @Override
            public void add(long delta) throws Exception {
                mailbox.ask("leader", new Add(delta), Boolean.class, CLIENT_TIMEOUT);
            }

            @Override
            public long read() throws Exception {
                long value = mailbox.ask("follower", "read", Long.class, CLIENT_TIMEOUT);
                if (value == STALE) {
                    throw new IllegalStateException("the follower is behind");
                }
                return value;
            }
        }).run(sim);
    }

    /** {@code adds} stands for the leader's disk. */
    private static void lead(Mailbox mailbox, Map<Long, Long> adds) throws InterruptedException {
        while (true) {
            var request = mailbox.receive(Record.class);
            if (request.message() instanceof Add(long delta)) {
                adds.put(request.number(), delta);
                try {
                    mailbox.ask("follower", new State(sum(adds), Duration.ZERO), Boolean.class, PUSH_TIMEOUT);
                } catch (TimeoutException noAnswer) {
                    // The follower's older value has expired by now.
                }
                mailbox.answer(request, true);
            } else if (request.message() instanceof Poll(Duration sent)) {
                mailbox.send("follower", new State(sum(adds), sent));
            }
        }
    }

    private static long sum(Map<Long, Long> adds) {
        return adds.values().stream().mapToLong(Long::longValue).sum();
    }

    private void follow(Sim sim, boolean hasBug) throws InterruptedException {
        Mailbox mailbox = sim.network().mailbox();
        Duration started = sim.now();
        Programs.inBackground(() -> {
            for (;; Thread.sleep(50)) {
                mailbox.send("leader", new Poll(sim.now()));
            }
        });
        while (true) {
            var letter = mailbox.receive(Object.class);
            if (letter.message() instanceof State(long latest, Duration polled)) {
                total = Math.max(total, latest);
                if (letter.number() != 0) {
                    mailbox.answer(letter, true);
                } else if (polled.compareTo(started) > 0) {
                    freshUntil = (hasBug ? sim.now() : polled).plus(FRESH);
                }
            } else {
                mailbox.answer(letter, sim.now().compareTo(freshUntil) < 0 ? total : STALE);
            }
        }
    }
}

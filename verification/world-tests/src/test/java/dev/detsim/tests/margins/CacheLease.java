package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workload.CounterWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/**
 * Two caches may serve a counter for 2 s after they have fetched it. Before an add, the origin waits until each cache has dropped the value or its
 * lease is over. The bug: a cache counts its lease from the arrival of the value.
 */
final class CacheLease {
    private static final long LEASE = Duration.ofSeconds(2).toNanos();
    private static final long SAFETY = Duration.ofMillis(200).toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private long value;
    private long validUntil = System.nanoTime();
    private int invalidations;

    private record Add(long delta) {
    }

    private record Fetch() {
    }

    private record Invalidate() {
    }

    private CacheLease() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        Map<Long, Long> adds = new ConcurrentHashMap<>();
        List<Node> caches = sim.nodes("cache", 2);
        caches.forEach(node -> node.main(() -> new CacheLease().serve(sim.network().mailbox(), hasBug)).start());
        Node origin = sim.node("origin").main(() -> origin(sim.network().mailbox(), adds, caches)).start();
        sim.faults(Faults.swarm(), List.of(caches.get(0), caches.get(1), origin));
        Mailbox mailbox = sim.network().mailbox();
        new CounterWorkload(index -> new CounterWorkload.Client() {
            @Override
            public void add(long delta) throws Exception {
                mailbox.ask("origin", new Add(delta), Boolean.class, Duration.ofSeconds(4));
            }

            @Override
            public long read() throws Exception {
                return mailbox.ask(caches.get(index % 2).name(), "read", Long.class, TIMEOUT);
            }
        }).run(sim);
    }

    /** {@code adds} stands for the origin's disk. After a restart, each cache may still have a lease. */
    private static void origin(Mailbox mailbox, Map<Long, Long> adds, List<Node> caches) throws InterruptedException {
        var leases = new TreeMap<String, Long>();
        caches.forEach(cache -> leases.put(cache.name(), System.nanoTime() + LEASE));
        while (true) {
            var request = mailbox.receive(Record.class);
            if (request.message() instanceof Add(long delta)) {
                for (var lease : leases.entrySet()) {
                    revoke(mailbox, lease.getKey(), lease.getValue());
                }
                leases.clear();
                adds.put(request.number(), delta);
                mailbox.answer(request, true);
            } else {
                leases.put(request.from(), System.nanoTime() + LEASE);
                mailbox.answer(request, adds.values().stream().mapToLong(Long::longValue).sum());
            }
        }
    }

    private static void revoke(Mailbox mailbox, String cache, long end) throws InterruptedException {
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            try {
                mailbox.ask(cache, new Invalidate(), Boolean.class, Duration.ofNanos(Math.min(left, LEASE / 4)));
                return;
            } catch (TimeoutException noAnswer) {
                // The origin tries again while the lease lasts.
            }
        }
    }

    private void serve(Mailbox mailbox, boolean hasBug) throws InterruptedException {
        Programs.inBackground(() -> {
            while (true) {
                var request = mailbox.receive(Invalidate.class);
                invalidate();
                mailbox.answer(request, true);
            }
        });
        while (true) {
            var request = mailbox.receive(String.class);
            try {
                mailbox.answer(request, read(mailbox, hasBug));
            } catch (TimeoutException noAnswer) {
                // The client times out too.
            }
        }
    }

    private synchronized void invalidate() {
        invalidations++;
        validUntil = System.nanoTime();
    }

    private long read(Mailbox mailbox, boolean hasBug) throws InterruptedException, TimeoutException {
        int before;
        long start;
        synchronized (this) {
            start = System.nanoTime();
            if (start - validUntil < 0) {
                return value;
            }
            before = invalidations;
        }
        long fetched = mailbox.ask("origin", new Fetch(), Long.class, TIMEOUT);
        synchronized (this) {
            if (invalidations == before) {
                value = fetched;
                validUntil = (hasBug ? System.nanoTime() : start) + LEASE - SAFETY;
            }
        }
        return fetched;
    }
}

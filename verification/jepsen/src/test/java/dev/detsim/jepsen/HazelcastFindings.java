package dev.detsim.jepsen;

import dev.detsim.Sim;
import dev.detsim.check.Delivery;
import dev.detsim.check.Ordering;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import java.time.Duration;
import java.util.Queue;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Findings of https://jepsen.io/analyses/hazelcast-3-8-3. Each member has a client, and network partitions split the cluster. */
final class HazelcastFindings {
    private static final Duration DURATION = Duration.ofSeconds(40);

    private HazelcastFindings() {
    }

    static void counter(Sim sim) throws Exception {
        new UniqueIdWorkload(client -> HazelcastMember.counter()::incrementAndGet)
                .clients(HazelcastMember.startWithPartitions(sim)).duration(DURATION).run(sim);
    }

    static void lock(Sim sim) throws Exception {
        new LockWorkload(client -> new LockWorkload.Client() {
            private final Lock lock = HazelcastMember.lock();

            @Override
            public boolean tryLock() throws InterruptedException {
                return lock.tryLock(1, TimeUnit.SECONDS);
            }

            @Override
            public void unlock() {
                lock.unlock();
            }
        }).clients(HazelcastMember.startWithPartitions(sim)).duration(DURATION).timeout(Duration.ofMinutes(2))
                .recovery(Duration.ofMinutes(3)).run(sim);
    }

    /** A client removes a message only after it has handled it, so no message can be lost in transit. */
    static void queue(Sim sim) throws Exception {
        QueueWorkload.queue(Delivery.AT_LEAST_ONCE, Ordering.NONE, client -> new QueueWorkload.Client() {
            private final Queue<Long> queue = HazelcastMember.instance().getQueue("queue");

            @Override
            public void send(long message) {
                queue.add(message);
            }

            @Override
            public void poll(LongConsumer handler) {
                for (Long message = queue.peek(); message != null; message = queue.peek()) {
                    handler.accept(message);
                    queue.remove(message);
                }
            }
        }).clients(HazelcastMember.startWithPartitions(sim)).duration(DURATION).run(sim);
    }

    /** The set is an entry of a map, which clients change with compare-and-set. */
    static void map(Sim sim) throws Exception {
        new SetWorkload(client -> new SetWorkload.Client() {
            private final ConcurrentMap<String, String> map = HazelcastMember.instance().getMap("map");

            @Override
            public void add(long element) {
                map.putIfAbsent("set", "");
                String before;
                do {
                    before = map.getOrDefault("set", "");
                } while (!map.replace("set", before, before + element + " "));
            }

            @Override
            public Set<Long> read() {
                return new Scanner(map.getOrDefault("set", "")).tokens().map(Long::valueOf).collect(Collectors.toSet());
            }
        }).clients(HazelcastMember.startWithPartitions(sim)).duration(DURATION).run(sim);
    }
}

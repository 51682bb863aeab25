package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.check.Delivery;
import dev.detsim.check.Isolation;
import dev.detsim.check.Ordering;
import dev.detsim.workload.BankWorkload;
import dev.detsim.workload.Connector;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ListAppendWorkload;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A system that does nothing, or only a part of its work, fails each seed. The same system passes if it recovers in time. */
class EvidenceTest {
    private static final int NEVER = 1_000_000;

    /** Breaks the calls whose description, such as {@code client1 put k2}, contains a pattern. The faults of a run end after 2 s. */
    private record Defect(Sim sim, String pattern, int fromMillis, int untilMillis) {
        boolean hits(int client, String call) {
            long now = sim.now().toMillis();
            return now >= fromMillis && now < untilMillis
                    && ("client" + (client + 1) + " " + call).matches(".*(" + pattern + ").*");
        }

        void check(int client, String call) throws Exception {
            if (hits(client, "hangs in " + call) && pattern.contains("hangs")) {
                new Semaphore(0).acquire();
            } else if (hits(client, call)) {
                throw new IOException("refused: " + call);
            }
        }
    }

    private record Values(Defect defect, int client, Map<String, String> values) implements KeyValueWorkload.Client {
        @Override
        public @Nullable String get(String key) {
            return values.get(key);
        }

        @Override
        public void put(String key, String value) throws Exception {
            defect.check(client, "put " + key);
            values.put(key, value);
        }

        @Override
        public boolean compareAndSet(String key, @Nullable String expected, String value) throws Exception {
            defect.check(client, "cas " + key);
            return !defect.hits(client, "no swap") && (expected == null ? values.putIfAbsent(key, value) == null
                    : values.replace(key, expected, value));
        }
    }

    private record Elements(Defect defect, int client, Queue<Long> elements) implements SetWorkload.Client {
        @Override
        public void add(long element) throws Exception {
            defect.check(client, "add");
            elements.add(element);
        }

        @Override
        public List<Long> read() {
            return List.copyOf(elements);
        }
    }

    private record Sum(Defect defect, int client, AtomicLong sum) implements CounterWorkload.Client {
        @Override
        public void add(long delta) throws Exception {
            defect.check(client, "add");
            sum.addAndGet(delta);
        }

        @Override
        public long read() {
            return sum.get();
        }
    }

    private record Lock(Defect defect, int client, Semaphore permit) implements LockWorkload.Client {
        @Override
        public boolean tryLock() {
            return !defect.hits(client, "no grant") && permit.tryAcquire();
        }

        @Override
        public void unlock() {
            permit.release();
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // The clients share the accounts.
    private record Bank(Defect defect, int client, long[] accounts) implements BankWorkload.Client {
        @Override
        public void transfer(int from, int to, long amount) throws Exception {
            defect.check(client, "transfer from " + from + " to " + to);
            synchronized (accounts) {
                if (accounts[from] < amount) {
                    defect.check(client, "overdraft");
                } else if (!defect.hits(client, "no effect")) {
                    accounts[from] -= amount;
                    accounts[to] += amount;
                }
            }
        }

        @Override
        public List<Long> balances() {
            synchronized (accounts) {
                return defect.hits(client, "old balances") ? List.of(5L, 5L, 5L)
                        : Arrays.stream(accounts).boxed().toList();
            }
        }
    }

    /** A queue has one inbox, and a log has one for each client. */
    private record Messages(Defect defect, int client, List<Queue<Long>> inboxes) implements QueueWorkload.Client {
        @Override
        public void send(long message) throws Exception {
            defect.check(client, "send");
            if (!defect.hits(client, "drops") && !(defect.hits(client, "lossy") && message % 7 != 0)) {
                inboxes.forEach(inbox -> inbox.add(message));
            }
        }

        @Override
        public void poll(LongConsumer handler) {
            var inbox = inboxes.get(client % inboxes.size());
            if (!defect.hits(client, "deaf")) {
                Stream.generate(inbox::poll).takeWhile(Objects::nonNull).forEach(handler::accept);
            }
        }
    }

    /** Runs one transaction at a time. */
    private static final class Lists implements ListAppendWorkload.Client {
        private final Defect defect;
        private final int client;
        private final Map<String, List<Long>> committed;
        private final Semaphore mutex;
        private final Map<String, List<Long>> own = new HashMap<>();
        private final List<String> steps = new ArrayList<>();

        Lists(Defect defect, int client, Map<String, List<Long>> committed, Semaphore mutex) {
            this.defect = defect;
            this.client = client;
            this.committed = committed;
            this.mutex = mutex;
        }

        @Override
        public void begin() throws InterruptedException {
            mutex.acquire();
            own.putAll(committed);
            steps.clear();
        }

        @Override
        public List<Long> read(String key) {
            steps.add("read " + key);
            return own.getOrDefault(key, List.of());
        }

        @Override
        public void append(String key, long value) {
            steps.add("append " + key);
            own.merge(key, List.of(value), (old, last) -> Stream.concat(old.stream(), last.stream()).toList());
        }

        @Override
        public void commit() throws Exception {
            try {
                defect.check(client, String.join(", ", steps));
                committed.putAll(own);
            } finally {
                mutex.release();
            }
        }
    }

    private static Connector<QueueWorkload.Client> messages(Defect defect, int count) {
        var inboxes = Stream.<Queue<Long>>generate(ConcurrentLinkedQueue::new).limit(count).toList();
        return client -> new Messages(defect, client, inboxes);
    }

    private static Workload<?, ?, ?> workload(String system, Defect defect) {
        var values = new ConcurrentHashMap<String, String>();
        var elements = new ConcurrentLinkedQueue<Long>();
        var sum = new AtomicLong();
        var permit = new Semaphore(1);
        long[] accounts = {5, 5, 5};
        var lists = new HashMap<String, List<Long>>();
        return switch (system) {
            case "kv" -> new KeyValueWorkload(client -> new Values(defect, client, values)).keys(2).withCompareAndSet();
            case "set" -> new SetWorkload(client -> new Elements(defect, client, elements));
            case "counter" -> new CounterWorkload(client -> new Sum(defect, client, sum));
            case "lock" -> new LockWorkload(client -> new Lock(defect, client, permit));
            case "bank" -> new BankWorkload(3, 5, client -> new Bank(defect, client, accounts));
            case "queue" -> QueueWorkload.queue(Delivery.AT_MOST_ONCE, Ordering.NONE, messages(defect, 1));
            case "log" -> QueueWorkload.log(Delivery.AT_MOST_ONCE, Ordering.NONE, messages(defect, 3));
            default ->
                new ListAppendWorkload(Isolation.SERIALIZABLE, client -> new Lists(defect, client, lists, permit));
        };
    }

    private static String outcome(String system, String pattern, int fromMillis, int untilMillis) {
        return Simulator.seed(1)
                .result(sim -> workload(system, new Defect(sim, pattern, fromMillis, untilMillis)).operations(40)
                        .duration(Duration.ofSeconds(2)).timeout(Duration.ofMillis(200))
                        .recovery(Duration.ofSeconds(4)).run(sim))
                .failure().map(Throwable::getMessage).orElse("passed");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kv      | client2 put            | 0    | [client2: put k
            kv      | put k1                 | 500  | [client1: put k1=
            kv      | client3 put k0         | 0    | [client3: put k0=
            kv      | hangs in put k1        | 0    | [client1: put k1=
            kv      | client1 cas            | 0    | [client1: cas k
            set     | client2 add            | 1500 | [client2: add
            counter | client3 add            | 0    | [client3: add
            bank    | client1 transfer       | 0    | [client1: transfer
            bank    | from 2                 | 0    | [client1: transfer
            queue   | client2 send           | 0    | [client2: send
            lists   | client2 .*append       | 0    | [client2: transaction (
            lists   | append k2              | 0    | append k2
            lists   | 'read k., append'      | 0    | transaction (
            """)
    void writesThatKeepFailingForOneClientOrKeyFail(String system, String pattern, int fromMillis, String named) {
        assertThat(outcome(system, pattern, fromMillis, NEVER))
                .startsWith("too few operations succeeded: some kept failing after the faults")
                .contains(named, "raise Workload.recovery", "last exception: ");
        assertThat(outcome(system, pattern, fromMillis, 5000)).isEqualTo("passed");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bank  | no effect            | 0    | no transfer changed the balances that [client1, client2, client3] read
            bank  | no effect            | 2000 | no transfer changed the balances that [client1, client2, client3] read
            bank  | client2 old balances | 0    | no transfer changed the balances that [client2] read
            queue | drops                | 0    | no message from [client1, client2, client3] reached
            queue | deaf                 | 2000 | no message from [client1, client2, client3] reached
            queue | client3 drops        | 0    | no message from [client3] reached [client1, client2, client3]
            log   | client2 deaf         | 2000 | no message from [client1, client3] reached [client2]
            log   | client1 drops        | 0    | no message from [client1] reached [client2]
            """)
    void writesWithoutAnEffectFail(String system, String pattern, int fromMillis, String problem) {
        assertThat(outcome(system, pattern, fromMillis, NEVER))
                .startsWith("nothing checked: after the faults, " + problem).contains("expected ");
        assertThat(outcome(system, pattern, fromMillis, 5000)).isEqualTo("passed");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"kv, no swap, not linearizable", "kv, cas, never succeeded: cas",
        "lock, no grant, never succeeded: lock",
        "lock, client2 no grant, ended: client2.", "lists, append, never succeeded: transaction with appends"})
    void anOperationThatIsAlwaysRefusedFails(String system, String pattern, String expected) {
        assertThat(outcome(system, pattern, 0, NEVER)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"bank, overdraft", "queue, lossy", "log, lossy", "queue, client2 deaf"})
    void aSystemMayRefuseOrDropSomeWrites(String system, String pattern) {
        assertThat(outcome(system, pattern, 0, NEVER)).isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({"kv", "lock", "bank", "queue", "log", "lists"})
    void aTinyWorkloadWithAShortRecoveryPasses(String system) {
        for (int seed = 0; seed < 6; seed++) {
            int clients = 1 + seed % 2;
            Simulator.seed(seed).run(sim -> workload(system, new Defect(sim, "", 0, 0)).clients(clients).operations(1)
                    .duration(Duration.ofMillis(1)).recovery(Duration.ofMillis(100)).run(sim));
        }
    }

    @Test
    void aFailureNamesTheServerOfTheClient() {
        assertThat(Simulator.seed(1)
                .result(sim -> workload("counter", new Defect(sim, "client2 add", 0, NEVER)).operations(10)
                        .servers(sim.nodes("n", 3)).run(sim))
                .failure()).get().asString().contains("[client2 at n2: add ");
    }
}

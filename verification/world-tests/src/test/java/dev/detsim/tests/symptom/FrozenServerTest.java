package dev.detsim.tests.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.check.Delivery;
import dev.detsim.check.Ordering;
import dev.detsim.workload.BankWorkload;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import dev.detsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The third server stops replicating after one second, and answers from the state that it had then. {@link WorkloadServersTest} does the same for
 * a set.
 */
class FrozenServerTest {
    private static final Duration FOR_GOOD = Duration.ofDays(1);

    /** The states of a replicated value, by the time of their change. */
    private static final class Replicas<T> {
        private final TreeMap<Duration, T> states = new TreeMap<>();
        private final Sim sim;
        private final Duration lag;

        Replicas(Sim sim, Duration lag, T first) {
            this.sim = sim;
            this.lag = lag;
            states.put(Duration.ZERO, first);
        }

        boolean isFrozen(int server) {
            return server == 2 && sim.now().toSeconds() >= 1 && sim.now().compareTo(lag) < 0;
        }

        synchronized T at(int server) {
            return states.floorEntry(isFrozen(server) ? Duration.ofSeconds(1) : FOR_GOOD).getValue();
        }

        /** Returns the state before the change, as a server sees it. */
        synchronized T change(int server, UnaryOperator<T> change) {
            T before = at(server);
            states.put(sim.now(), change.apply(at(0)));
            return before;
        }
    }

    private record Bank(Replicas<List<Long>> money, int server) implements BankWorkload.Client {
        @Override
        public void transfer(int from, int to, long amount) {
            money.change(server, before -> {
                var after = new ArrayList<>(before);
                after.set(from, before.get(from) - amount);
                after.set(to, before.get(to) + amount);
                return before.get(from) < amount ? before : after;
            });
        }

        @Override
        public List<Long> balances() {
            return money.at(server);
        }
    }

    private record Counter(Replicas<Long> sum, int server) implements CounterWorkload.Client {
        @Override
        public void add(long delta) {
            sum.change(server, before -> before + delta);
        }

        @Override
        public long read() {
            return sum.at(server);
        }
    }

    private record Store(Replicas<Map<String, String>> entries, int server) implements KeyValueWorkload.Client {
        @Override
        public @Nullable String get(String key) {
            return entries.at(server).get(key);
        }

        @Override
        public void put(String key, String value) {
            entries.change(server, before -> {
                var after = new TreeMap<>(before);
                after.put(key, value);
                return after;
            });
        }
    }

    /** The frozen server has last seen the lock as taken. */
    private record Lock(Replicas<Boolean> isTaken, int server) implements LockWorkload.Client {
        @Override
        public boolean tryLock() {
            return !isTaken.isFrozen(server) && !isTaken.change(0, _ -> true);
        }

        @Override
        public void unlock() {
            isTaken.change(0, _ -> false);
        }
    }

    /** The clients of a queue share their position. */
    private record Messages(Replicas<List<Long>> sent, int server,
            AtomicInteger position) implements QueueWorkload.Client {
        @Override
        public void send(long message) {
            sent.change(server, before -> {
                var after = new ArrayList<>(before);
                after.add(message);
                return after;
            });
        }

        @Override
        public void poll(LongConsumer handler) {
            synchronized (sent) {
                while (position.get() < sent.at(server).size()) {
                    handler.accept(sent.at(server).get(position.getAndIncrement()));
                }
            }
        }
    }

    private static <T> Workload<?, ?, ?> with(Sim sim, Duration lag, T first,
            Function<Replicas<T>, Workload<?, ?, ?>> create) {
        return create.apply(new Replicas<>(sim, lag, first));
    }

    private static Workload<?, ?, ?> workload(String name, Sim sim, Duration lag) {
        var positions = Stream.generate(AtomicInteger::new).limit(3).toList();
        return switch (name) {
            case "bank" ->
                with(sim, lag, List.of(99L, 99L, 99L), all -> new BankWorkload(3, 99, i -> new Bank(all, i)));
            case "counter" -> with(sim, lag, 0L, all -> new CounterWorkload(i -> new Counter(all, i)));
            case "store" ->
                with(sim, lag, Map.<String, String>of(), all -> new KeyValueWorkload(i -> new Store(all, i)));
            case "lock" -> with(sim, lag, false, all -> new LockWorkload(i -> new Lock(all, i)));
            case "ids" -> with(sim, lag, 0L, all -> new UniqueIdWorkload(i -> () -> all.change(i, id -> id + 1)));
            case "queue" -> with(sim, lag, List.<Long>of(), all -> QueueWorkload.queue(Delivery.EXACTLY_ONCE,
                    Ordering.NONE, i -> new Messages(all, i, positions.getFirst())));
            default -> with(sim, lag, List.<Long>of(),
                    all -> QueueWorkload.log(Delivery.valueOf(name), Ordering.NONE,
                            i -> new Messages(all, i, positions.get(i))));
        };
    }

    private static String outcome(String name, Duration lag) {
        RunResult run = Simulator.seed(1).result(sim -> workload(name, sim, lag).operations(20)
                .duration(Duration.ofSeconds(3)).recovery(Duration.ofSeconds(10))
                .servers(sim.nodes("n", 3).stream().map(node -> node.main(() -> Thread.sleep(FOR_GOOD)).start())
                        .toList())
                .run(sim));
        return run.failure().map(failure -> "fails: " + failure.getMessage())
                .orElseGet(() -> "passes: " + Runs.bugs(run.recording().symptoms()));
    }

    /** The second column is the time at which a server may still catch up; 0 if the guarantee forbids any lag. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bank          | 8 | fails: a server has not caught up after the faults: [n3]
            counter       | 0 | fails:
            store         | 0 | fails:
            ids           | 0 | fails:
            lock          | 8 | fails: a server does not answer after the faults: [n3]
            AT_LEAST_ONCE | 8 | fails:
            AT_MOST_ONCE  | 8 | fails: nothing checked: after the faults, no message from [client1, client2] reached [client3]
            queue         | 8 | passes: [server [n3] has not caught up after the faults
            """)
    void eachWorkloadNoticesAServerThatNeverCatchesUp(String name, int seconds, String expected) {
        assertThat(outcome(name, FOR_GOOD)).startsWith(expected).contains("n3");
        assertThat(outcome(name, Duration.ofSeconds(seconds))).isEqualTo("passes: []");
    }
}

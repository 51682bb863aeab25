package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.check.History;
import dev.detsim.check.Isolation;
import dev.detsim.check.Operation;
import dev.detsim.workload.Connector;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ListAppendWorkload;
import dev.detsim.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workloads read writes back through a second connection to another server. */
class ReadBackTest {
    private final Map<String, String> values = new ConcurrentHashMap<>();

    /** A connection to a correct store. */
    private class Connection implements KeyValueWorkload.Client {
        @Override
        public @Nullable String get(String key) throws Exception {
            return values.get(key);
        }

        @Override
        public void put(String key, String value) throws Exception {
            values.put(key, value);
        }
    }

    private static void run(SimBody body) {
        Simulator.seed(1).delays(Delays.NONE).run(body);
    }

    /** Runs a workload during a partition, so that it reads back each write. */
    private static History<?, ?> partitioned(Workload<?, ?, ?> workload, Sim sim) throws Exception {
        var _ = sim.network().partition(List.of(sim.node("a")), List.of(sim.node("b")));
        return workload.operations(40).duration(Duration.ofSeconds(4)).run(sim);
    }

    private static List<String> inputs(History<?, ?> history, String clients) {
        return history.operations().stream().filter(operation -> operation.client().startsWith(clients))
                .map(Operation::input).map(Object::toString).toList();
    }

    private static Workload<?, ?, ?> workload(String name, Store store) {
        return switch (name) {
            case "kv" -> StoreSystems.keyValue(store);
            case "set" -> StoreSystems.set(store);
            case "counter" -> StoreSystems.counter(store);
            case "bank" -> StoreSystems.bank(store);
            default -> new ListAppendWorkload(Isolation.SERIALIZABLE, StoreSystems.database(store));
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "set", "counter", "bank", "lists"})
    void eachWorkloadHasReadersThatOnlyRead(String name) {
        run(sim -> assertThat(
                inputs(partitioned(workload(name, new Store(sim, new Server(sim), Behavior.CORRECT)), sim), "reader"))
                .hasSizeGreaterThan(20).noneMatch(input -> input.matches(".*(put|add|transfer|append) .*")));
    }

    /** The readers stop with the faults, so their last reads lack data that the final reads have. */
    @ParameterizedTest
    @ValueSource(strings = {"set", "lists"})
    void aStaleReadBackIsNoLossButAStaleFinalReadIs(String name) {
        run(sim -> partitioned(workload(name, new Store(sim, new Server(sim), Behavior.LAGS)), sim));
        assertThatThrownBy(() -> run(sim -> partitioned(
                workload(name, new Store(sim, new Server(sim), Behavior.GOES_STALE)).recovery(Duration.ofSeconds(5)),
                sim))).hasStackTraceContaining("lost: ");
    }

    /** The tolerance is three standard deviations. */
    @Test
    void withoutAPartitionOneWriteInEightIsReadBack() {
        run(sim -> {
            var history = new KeyValueWorkload(_ -> new Connection()).operations(400).run(sim);
            long writes = inputs(history, "client").stream().filter(input -> input.startsWith("put")).count();
            assertThat((long) inputs(history, "reader").size()).isBetween(writes / 8 - 25, writes / 8 + 25);
        });
    }

    /** Server 1 is a deposed leader. A connection that writes there moves to the new leader, as the client's own has done long ago. */
    @Test
    void findsAStaleServerThatWritersHaveLeft() {
        var connections = new AtomicIntegerArray(3);
        Connector<KeyValueWorkload.Client> connector = index -> connections.getAndIncrement(index) == 0 || index != 1
                ? new Connection()
                : new Connection() {
                    @Override
                    public @Nullable String get(String key) {
                        return null;
                    }
                };

        assertThatThrownBy(
                () -> run(sim -> partitioned(new KeyValueWorkload(connector).servers(sim.nodes("n", 3)), sim)))
                .hasStackTraceContaining("not linearizable").hasStackTraceContaining("reader2 uses n2");
    }

    /** Only the first connection of each client reads. A system may refuse the others, but a failed assertion counts. */
    @Test
    void forgivesAReadersExceptionButNotItsFailedAssertion() {
        run(sim -> partitioned(withReaders(() -> {
            throw new IOException("too many connections");
        }), sim));
        assertThatThrownBy(() -> run(sim -> partitioned(withReaders(() -> {
            throw new AssertionError("a malformed reply");
        }), sim))).hasStackTraceContaining("a malformed reply");
    }

    private KeyValueWorkload withReaders(Callable<String> read) {
        var connections = new AtomicIntegerArray(3);
        return new KeyValueWorkload(index -> connections.getAndIncrement(index) == 0 ? new Connection()
                : new Connection() {
                    @Override
                    public String get(String key) throws Exception {
                        return read.call();
                    }
                });
    }

    @Test
    void needsAnotherServer() {
        run(sim -> assertThat(inputs(
                partitioned(new KeyValueWorkload(_ -> new Connection()).servers(List.of(sim.node("n"))), sim),
                "reader"))
                .isEmpty());
    }

    @Test
    void neverSharesAConnectionWithAClient() {
        var connections = List.of(new Connection(), new Connection(), new Connection());
        run(sim -> assertThat(inputs(partitioned(new KeyValueWorkload(connections::get), sim), "reader")).isEmpty());
    }

    /** The clients lose their connections after 2 s, and the readers take them. */
    @Test
    void readersFreeTheirConnectionsForTheRecovery() {
        var pool = new Semaphore(4);
        run(sim -> assertThat(inputs(partitioned(new KeyValueWorkload(_ -> {
            pool.acquire();
            return new Connection() {
                @Override
                public void put(String key, String value) throws Exception {
                    if (sim.now().toSeconds() == 2) {
                        throw new IOException("connection reset");
                    }
                    super.put(key, value);
                }

                @Override
                public void close() {
                    pool.release();
                }
            };
        }), sim), "reader")).isNotEmpty());
        assertThat(pool.availablePermits()).isEqualTo(4);
    }
}

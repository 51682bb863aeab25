package dev.detsim.tests.workload;

import dev.detsim.tests.workload.Store.Entry;
import dev.detsim.workload.BankWorkload;
import dev.detsim.workload.Connector;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ListAppendWorkload;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A system for each workload, which is correct if its {@link Store} is. */
final class StoreSystems {
    private static final String KEY = "key";
    private static final int BALANCE = 10;
    private static final long FREE = -1;

    private StoreSystems() {
    }

    static SetWorkload set(Store store) {
        return new SetWorkload(client -> new SetWorkload.Client() {
            @Override
            public void add(long element) throws Exception {
                store.write(KEY, element);
            }

            @Override
            public List<Long> read() throws Exception {
                return Store.values(store.read(client), KEY);
            }
        });
    }

    static CounterWorkload counter(Store store) {
        return new CounterWorkload(client -> new CounterWorkload.Client() {
            @Override
            public void add(long delta) throws Exception {
                store.write(KEY, delta);
            }

            @Override
            public long read() throws Exception {
                return sum(store.read(client), KEY);
            }
        });
    }

    private static long sum(List<Entry> entries, String key) {
        return Store.values(entries, key).stream().mapToLong(Long::longValue).sum();
    }

    private static Optional<Long> last(List<Entry> entries, String key) {
        return Store.values(entries, key).reversed().stream().findFirst();
    }

    static KeyValueWorkload keyValue(Store store) {
        return new KeyValueWorkload(client -> new KeyValueWorkload.Client() {
            @Override
            public @Nullable String get(String key) throws Exception {
                return last(store.read(client), key).map(Object::toString).orElse(null);
            }

            @Override
            public void put(String key, String value) throws Exception {
                store.write(key, Long.parseLong(value));
            }
        }).keys(2);
    }

    static BankWorkload bank(Store store) {
        return new BankWorkload(3, BALANCE, client -> new BankWorkload.Client() {
            @Override
            public void transfer(int from, int to, long amount) throws Exception {
                store.update(() -> BALANCE + sum(store.primary(), "" + from) < amount ? List.of()
                        : List.of(new Entry("" + from, -amount), new Entry("" + to, amount)));
            }

            @Override
            public List<Long> balances() throws Exception {
                var entries = store.read(client);
                return Stream.of("0", "1", "2").map(account -> BALANCE + sum(entries, account)).toList();
            }
        });
    }

    static UniqueIdWorkload ids(Store store) {
        return new UniqueIdWorkload(client -> () -> store
                .update(() -> List.of(new Entry(KEY, last(store.replica(client), KEY).orElse(0L) + 1))));
    }

    /** The holder's token is its index plus a growing multiple of 10, so a late request cannot replace or end a later hold. */
    static LockWorkload lock(Store store) {
        var attempts = new AtomicLong();
        return new LockWorkload(client -> new LockWorkload.Client() {
            private long token;

            @Override
            public boolean tryLock() throws Exception {
                token = 10 * attempts.incrementAndGet() + client;
                return !store.update(() -> {
                    long holder = last(store.replica(client), KEY).orElse(FREE);
                    return holder == FREE || (holder % 10 == client && holder < token) ? List.of(new Entry(KEY, token))
                            : List.of();
                }).isEmpty();
            }

            @Override
            public void unlock() throws Exception {
                store.update(() -> last(store.primary(), KEY).orElse(FREE) == token ? List.of(new Entry(KEY, FREE))
                        : List.of());
            }
        });
    }

    /** Delivers each entry once to each group of clients. */
    static Connector<QueueWorkload.Client> messages(Store store, boolean isLog) {
        var delivered = new HashSet<List<Long>>();
        return client -> new QueueWorkload.Client() {
            @Override
            public void send(long message) throws Exception {
                store.write(KEY, message);
            }

            @Override
            public void poll(LongConsumer handler) throws Exception {
                var messages = Store.values(store.read(client), KEY);
                var copies = new HashMap<Long, Long>();
                synchronized (delivered) {
                    messages.stream()
                            .filter(message -> delivered
                                    .add(List.of(isLog ? client : 0L, message, copies.merge(message, 1L, Long::sum))))
                            .forEach(handler::accept);
                }
            }
        };
    }

    /** A transaction reads from a replica. If it also appends, its commit validates the reads on the primary. */
    static Connector<ListAppendWorkload.Client> database(Store store) {
        return client -> new ListAppendWorkload.Client() {
            private List<Entry> snapshot = List.of();
            private final List<Entry> appended = new ArrayList<>();
            private final List<String> read = new ArrayList<>();

            @Override
            public void begin() throws Exception {
                snapshot = store.read(client);
                appended.clear();
                read.clear();
            }

            @Override
            public List<Long> read(String key) {
                read.add(key);
                return Store.values(Stream.concat(snapshot.stream(), appended.stream()).toList(), key);
            }

            @Override
            public void append(String key, long value) {
                appended.add(new Entry(key, value));
            }

            @Override
            public void commit() throws Exception {
                if (!appended.isEmpty()
                        && store.update(() -> isCurrent() ? List.copyOf(appended) : List.of()).isEmpty()) {
                    throw new ConcurrentModificationException();
                }
            }

            private boolean isCurrent() {
                return read.stream()
                        .allMatch(key -> Store.values(snapshot, key).equals(Store.values(store.primary(), key)));
            }
        };
    }
}

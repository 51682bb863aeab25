package dev.detsim.tests.workload;

import dev.detsim.check.Delivery;
import dev.detsim.check.Ordering;
import dev.detsim.workload.BankWorkload;
import dev.detsim.workload.Connector;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ListAppendWorkload;
import dev.detsim.workload.LockWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A small system for each workload. Each has a bug that can be switched on. */
final class Systems {

    private Systems() {
    }

    /** The bug: an add is a read followed by a write. */
    static SetWorkload set(Server server, boolean hasBug) {
        var stored = new AtomicReference<List<Long>>(List.of());
        return new SetWorkload(client -> new SetWorkload.Client() {
            @Override
            public void add(long element) throws Exception {
                var before = hasBug ? read() : List.<Long>of();
                server.call(() -> stored.updateAndGet(
                        now -> Stream.concat((hasBug ? before : now).stream(), Stream.of(element)).toList()));
            }

            @Override
            public List<Long> read() throws Exception {
                return server.call(stored::get);
            }
        });
    }

    /** Acknowledges before or after it handles a message, which makes it at-most-once or at-least-once. */
    static Connector<QueueWorkload.Client> queue(Server server, boolean acknowledgesFirst) {
        var messages = new ArrayDeque<Long>();
        return client -> new QueueWorkload.Client() {
            @Override
            public void send(long message) throws Exception {
                server.call(() -> messages.add(message));
            }

            @Override
            public void poll(LongConsumer handler) throws Exception {
                Long message = server.call(acknowledgesFirst ? messages::poll : messages::peek);
                if (message != null) {
                    handler.accept(message);
                    server.call(() -> messages.remove(message));
                }
            }
        };
    }

    /** The bug: a new connection starts at the end of the log. */
    static QueueWorkload log(Server server, boolean hasBug) {
        var log = new ArrayList<Long>();
        var offsets = new int[3];
        return QueueWorkload.log(Delivery.EXACTLY_ONCE, Ordering.TOTAL, client -> {
            offsets[client] = hasBug ? server.call(log::size) : offsets[client];
            return new QueueWorkload.Client() {
                @Override
                public void send(long message) throws Exception {
                    server.call(() -> log.add(message));
                }

                @Override
                public void poll(LongConsumer handler) throws Exception {
                    var batch = server.call(() -> List.copyOf(log.subList(offsets[client], log.size())));
                    offsets[client] += batch.size();
                    batch.forEach(handler::accept);
                }
            };
        });
    }

    /** The bug: the check for enough money is a request of its own. */
    static BankWorkload bank(Server server, boolean hasBug) {
        long[] balances = {10, 10, 10};
        return new BankWorkload(balances.length, 10, client -> new BankWorkload.Client() {
            @Override
            public void transfer(int from, int to, long amount) throws Exception {
                boolean hadEnough = hasBug && balances().get(from) >= amount;
                server.call(() -> {
                    long moved = hadEnough || balances[from] >= amount ? amount : 0;
                    balances[from] -= moved;
                    return balances[to] += moved;
                });
            }

            @Override
            public List<Long> balances() throws Exception {
                return server.call(() -> Arrays.stream(balances).boxed().toList());
            }
        });
    }

    /** The bug: the client retries an add whose outcome is unknown. */
    static CounterWorkload counter(Server server, boolean hasBug) {
        var sum = new AtomicLong();
        return new CounterWorkload(client -> new CounterWorkload.Client() {
            @Override
            public void add(long delta) throws Exception {
                try {
                    server.call(() -> sum.addAndGet(delta));
                } catch (IllegalStateException killed) {
                    if (!hasBug) {
                        throw killed;
                    }
                    Thread.sleep(100);
                    add(delta);
                }
            }

            @Override
            public long read() throws Exception {
                return server.call(sum::get);
            }
        });
    }

    /** The bug: the next ID is read and written in two requests. */
    static UniqueIdWorkload ids(Server server, boolean hasBug) {
        var last = new AtomicLong();
        return new UniqueIdWorkload(client -> () -> {
            long before = server.call(last::get);
            return server.call(() -> last.updateAndGet(now -> (hasBug ? before : now) + 1));
        });
    }

    /** A lock with a lease of 10 s. The bug: the lease lasts only 20 ms. */
    static LockWorkload lock(Server server, boolean hasBug) {
        var owner = new AtomicInteger(-1);
        var since = new AtomicLong();
        return new LockWorkload(client -> new LockWorkload.Client() {
            @Override
            public boolean tryLock() throws Exception {
                return server.call(() -> {
                    if (owner.get() < 0 || System.currentTimeMillis() - since.get() > (hasBug ? 20 : 10_000)) {
                        owner.set(client);
                        since.set(System.currentTimeMillis());
                    }
                    return owner.get() == client;
                });
            }

            @Override
            public void unlock() throws Exception {
                server.call(() -> owner.compareAndSet(client, -1));
            }
        });
    }

    /** The bug: each client caches its own writes. */
    static KeyValueWorkload keyValue(Server server, boolean hasBug) {
        var values = new TreeMap<String, String>();
        return new KeyValueWorkload(client -> new KeyValueWorkload.Client() {
            private final Map<String, String> cache = new TreeMap<>();

            @Override
            public @Nullable String get(String key) throws Exception {
                return hasBug && cache.containsKey(key) ? cache.get(key) : server.call(() -> values.get(key));
            }

            @Override
            public void put(String key, String value) throws Exception {
                server.call(() -> values.put(key, value));
                cache.put(key, value);
            }

            @Override
            public boolean compareAndSet(String key, @Nullable String expected, String value) throws Exception {
                return server.call(() -> expected == null ? values.putIfAbsent(key, value) == null
                        : values.replace(key, expected, value));
            }
        }).withCompareAndSet();
    }

    /** An optimistic database that reads from a snapshot. The bug: a commit validates only its writes, which is snapshot isolation. */
    static Connector<ListAppendWorkload.Client> database(Server server, boolean hasBug) {
        var lists = new TreeMap<String, List<Long>>();
        return client -> new ListAppendWorkload.Client() {
            private Map<String, List<Long>> snapshot = Map.of();
            private final Map<String, List<Long>> written = new TreeMap<>();
            private final Set<String> read = new TreeSet<>();

            @Override
            public void begin() throws Exception {
                snapshot = server.call(() -> new TreeMap<>(lists));
                written.clear();
                read.clear();
            }

            @Override
            public List<Long> read(String key) {
                read.add(key);
                return written.getOrDefault(key, snapshot.getOrDefault(key, List.of()));
            }

            @Override
            public void append(String key, long value) {
                written.put(key, Stream.concat(read(key).stream(), Stream.of(value)).toList());
            }

            @Override
            public void commit() throws Exception {
                server.call(() -> {
                    if ((hasBug ? written.keySet() : read).stream()
                            .anyMatch(key -> !Objects.equals(lists.get(key), snapshot.get(key)))) {
                        throw new ConcurrentModificationException();
                    }
                    lists.putAll(written);
                    return true;
                });
            }
        };
    }
}

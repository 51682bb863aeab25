package dev.detsim.tests.workload;

import dev.detsim.Sim;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A server with a journal of writes, from which each of the {@link StoreSystems} derives its state. */
final class Store {
    private static final long BREAKS_AT_MILLIS = 2000;

    private final Sim sim;
    private final Server server;
    private final Behavior behavior;
    private final Random random;
    private final List<Stored> journal = new ArrayList<>();
    private final Queue<Late> late = new ArrayDeque<>();
    private List<Entry> previous = List.of();

    record Entry(String key, long value) {
    }

    private record Stored(Entry entry, long fromMillis, long untilMillis) {
    }

    private record Late(long dueMillis, Supplier<List<Entry>> update) {
    }

    Store(Sim sim, Server server, Behavior behavior) {
        this.sim = sim;
        this.server = server;
        this.behavior = behavior;
        random = new Random(sim.seed());
    }

    static List<Long> values(List<Entry> entries, String key) {
        return entries.stream().filter(entry -> entry.key.equals(key)).map(Entry::value).toList();
    }

    List<Entry> read(int client) throws Exception {
        return request(() -> replica(client));
    }

    void write(String key, long value) throws Exception {
        update(() -> List.of(new Entry(key, value)));
    }

    /** Computes and writes entries in one atomic step, and returns them. */
    List<Entry> update(Supplier<List<Entry>> update) throws Exception {
        return request(() -> {
            boolean isHit = random.nextInt(4) == 0;
            if (now() > BREAKS_AT_MILLIS && (behavior == Behavior.STAYS_READ_ONLY
                    || (behavior == Behavior.RECOVERS_SLOWLY && now() < 30_000))) {
                throw new IOException("no leader");
            }
            if (behavior == Behavior.APPLIES_LATE && isHit && now() < BREAKS_AT_MILLIS) {
                late.add(new Late(now() + 1000, update));
                throw new IOException("timed out");
            }
            var entries = update.get();
            if (isHit && !entries.isEmpty()) {
                misapply(entries);
            } else {
                append(entries);
            }
            previous = entries;
            return entries;
        });
    }

    private void misapply(List<Entry> entries) throws Exception {
        var first = entries.getFirst();
        switch (behavior) {
            case DROPS -> append(List.of());
            case DUPLICATES -> append(Stream.concat(entries.stream(), previous.stream()).toList());
            case REORDERS -> journal.addAll(Math.max(0, journal.size() - 4), stored(entries, Long.MAX_VALUE));
            case TEARS -> append(List.of(entries.size() > 1 ? first : new Entry(first.key, first.value & ~1L)));
            case TEARS_AND_THROWS -> append(entries.stream().filter(entry -> entry.key.equals(first.key)).toList());
            case ROLLS_BACK -> journal.addAll(stored(entries, now() + 1000));
            default -> append(entries);
        }
        switch (behavior) {
            case LOSES_REPLIES, TEARS_AND_THROWS, ROLLS_BACK -> throw new IOException("connection reset");
            case DENIES_WRITES -> throw new ConcurrentModificationException();
            case FAILS_ASSERTION -> throw new ExecutionException(new AssertionError("own check: it failed"));
            default -> {
            }
        }
    }

    private void append(List<Entry> entries) {
        if (behavior != Behavior.DOES_NOTHING) {
            journal.addAll(stored(entries, Long.MAX_VALUE));
        }
    }

    private List<Stored> stored(List<Entry> entries, long untilMillis) {
        long now = now();
        return entries.stream().map(entry -> new Stored(entry, now, untilMillis)).toList();
    }

    /** Returns the current entries. Call it in an update. */
    List<Entry> primary() {
        return at(now());
    }

    /** Returns the entries that a read of the client gets. Call it in an update. */
    List<Entry> replica(int client) {
        return at(switch (behavior) {
            case LAGS -> now() - 2000;
            case ONE_REPLICA_LAGS -> now() - (random.nextInt(3) == 0 ? 20_000 : 0);
            case GOES_STALE -> BREAKS_AT_MILLIS;
            case ONE_CLIENT_EMPTY -> client == 1 ? -1 : now();
            case ONE_REPLICA_EMPTY -> random.nextInt(3) == 0 ? -1 : now();
            default -> now();
        });
    }

    private List<Entry> at(long millis) {
        return journal.stream().filter(each -> each.fromMillis <= millis && millis < each.untilMillis)
                .map(Stored::entry).toList();
    }

    private <T> T request(Callable<T> request) throws Exception {
        if (behavior == Behavior.SLOW || (behavior == Behavior.HANGS && now() > BREAKS_AT_MILLIS)) {
            Thread.sleep(behavior == Behavior.SLOW ? 500 : Long.MAX_VALUE);
        }
        return server.call(() -> {
            while (!late.isEmpty() && late.element().dueMillis < now()) {
                append(late.remove().update.get());
            }
            return request.call();
        });
    }

    private long now() {
        return sim.now().toMillis();
    }
}

package dev.detsim.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Histories of correct systems, in which operations overlap, fail, and take effect long after their clients gave up. */
final class ModelSystems {
    private static final int CLIENTS = 5;
    static final int ACCOUNTS = 4;
    static final long BALANCE = 10;
    /** The number of reads of a set, whose results are as large as the history. */
    private static final int SET_READS = 10;

    private ModelSystems() {
    }

    /** An operation that is under way. */
    private static final class Running<I, O> {
        final Invocation<I, O> invocation;
        final I input;
        Optional<O> output = Optional.empty();

        Running(Invocation<I, O> invocation, I input) {
            this.invocation = invocation;
            this.input = input;
        }
    }

    /** Runs a sequential system. Only operations that {@code mayBeLost} accepts can take effect without an answer. */
    private static <I, O> History<I, O> run(Random random, int operations, LongFunction<I> inputs,
            BiFunction<String, I, O> system, Predicate<I> mayBeLost) {
        var history = new History<I, O>();
        var running = new TreeMap<String, Running<I, O>>();
        var late = new ArrayDeque<Runnable>();
        for (int begun = 0; begun < operations || !running.isEmpty();) {
            String client = "c" + random.nextInt(CLIENTS);
            var current = running.get(client);
            if (current == null && begun < operations) {
                I input = inputs.apply(begun++);
                running.put(client, new Running<>(history.invoke(client, input), input));
            } else if (current != null && current.output.isPresent()) {
                running.remove(client);
                current.invocation.ok(current.output.get());
            } else if (current != null && random.nextInt(10) > 0) {
                current.output = Optional.of(system.apply(client, current.input));
            } else if (current != null && random.nextBoolean()) {
                running.remove(client);
                current.invocation.fail();
            } else if (current != null) {
                running.remove(client);
                current.invocation.unknown();
                if (mayBeLost.test(current.input) && random.nextBoolean()) {
                    late.add(() -> Objects.requireNonNull(system.apply(client, current.input)));
                }
            }
            if (!late.isEmpty() && random.nextInt(50) == 0) {
                late.remove().run();
            }
        }
        return history;
    }

    static History<SetOp, List<Long>> set(long seed, int operations) {
        var random = new Random(seed);
        var elements = new ArrayList<Long>();
        BiFunction<String, SetOp, List<Long>> system =
                (client, input) -> input instanceof SetOp.Add add && elements.add(add.element()) ? List.of()
                        : List.copyOf(elements);
        var history = run(random, operations,
                n -> (n + 1) % Math.max(2, operations / SET_READS) == 0 ? new SetOp.Read() : new SetOp.Add(n), system,
                input -> true);
        history.run("c0", new SetOp.Read(), () -> List.copyOf(elements));
        return history;
    }

    /** Returns the history of a queue, or else of a log. Both deliver exactly once and in order. */
    static History<QueueOp, List<Long>> messages(long seed, int operations, boolean isQueue) {
        var random = new Random(seed);
        var log = new ArrayList<Long>();
        var offsets = new TreeMap<String, Integer>();
        BiFunction<String, QueueOp, List<Long>> system =
                (client, input) -> input instanceof QueueOp.Send send && log.add(send.message()) ? List.of()
                        : List.copyOf(log.subList(
                                Objects.requireNonNullElse(offsets.put(isQueue ? "" : client, log.size()), 0),
                                log.size()));
        var history = run(random, operations, n -> random.nextBoolean() ? new QueueOp.Receive() : new QueueOp.Send(n),
                system, QueueOp.Send.class::isInstance);
        for (int i = 0; i < CLIENTS; i++) {
            history.invoke("c" + i, new QueueOp.Receive()).ok(system.apply("c" + i, new QueueOp.Receive()));
        }
        return history;
    }

    static History<BankOp, List<Long>> bank(long seed, int operations) {
        var random = new Random(seed);
        var balances = new ArrayList<>(Collections.nCopies(ACCOUNTS, BALANCE));
        return run(random, operations,
                n -> random.nextBoolean() ? new BankOp.Read()
                        : new BankOp.Transfer(random.nextInt(ACCOUNTS), random.nextInt(ACCOUNTS),
                                1 + random.nextInt(9)),
                (client, input) -> {
                    if (input instanceof BankOp.Transfer(int from, int to, long amount)
                            && balances.get(from) >= amount) {
                        balances.set(from, balances.get(from) - amount);
                        balances.set(to, balances.get(to) + amount);
                    }
                    return List.copyOf(balances);
                }, input -> true);
    }

    static History<CounterOp, Long> counter(long seed, int operations) {
        var random = new Random(seed);
        var sum = new AtomicLong();
        return run(random, operations,
                n -> random.nextBoolean() ? new CounterOp.Read() : new CounterOp.Add(random.nextInt(-3, 6)),
                (client, input) -> sum.addAndGet(input instanceof CounterOp.Add add ? add.delta() : 0), input -> true);
    }

    static History<String, Long> ids(long seed, int operations) {
        var last = new AtomicLong();
        return run(new Random(seed), operations, n -> "next", (client, input) -> last.incrementAndGet(), input -> true);
    }

    /** Clients acquire and release at random. A release by another client than the holder does nothing. */
    static History<LockOp, Boolean> lock(long seed, int operations) {
        var random = new Random(seed);
        var holder = new AtomicReference<>("");
        return run(random, operations, n -> random.nextBoolean() ? LockOp.ACQUIRE : LockOp.RELEASE,
                (client, input) -> input == LockOp.ACQUIRE
                        ? holder.getAndUpdate(now -> now.isEmpty() ? client : now).isEmpty()
                        : holder.getAndUpdate(now -> client.equals(now) ? "" : now).equals(client),
                LockOp.ACQUIRE::equals);
    }

    static History<KeyValueOp, Reply> keyValue(long seed, int operations) {
        var random = new Random(seed);
        var values = new TreeMap<String, String>();
        return run(random, operations,
                n -> random.nextBoolean() ? new KeyValueOp.Get("k" + n % 3) : new KeyValueOp.Put("k" + n % 3, "" + n),
                (client, input) -> {
                    if (input instanceof KeyValueOp.Put put) {
                        values.put(put.key(), put.value());
                        return new Reply.Done();
                    }
                    return new Reply.Value(values.get(input.key()));
                }, input -> true);
    }

    /** Returns, for each checker, a function that builds a history from a seed and a size, and returns the check of it. */
    static Map<String, BiFunction<Long, Integer, Supplier<List<Anomaly>>>> checks() {
        return new TreeMap<>(Map.of("set", check(ModelSystems::set, SetChecker::check),
                "queue",
                check((seed, size) -> messages(seed, size, true),
                        history -> QueueChecker.checkQueue(history, Delivery.EXACTLY_ONCE, Ordering.TOTAL)),
                "log",
                check((seed, size) -> messages(seed, size, false),
                        history -> QueueChecker.checkLog(history, Delivery.EXACTLY_ONCE, Ordering.TOTAL)),
                "bank", check(ModelSystems::bank, history -> BankChecker.check(history, ACCOUNTS, ACCOUNTS * BALANCE)),
                "counter", check(ModelSystems::counter, CounterChecker::check),
                "unique IDs", check(ModelSystems::ids, UniqueIdChecker::check),
                "lock", check(ModelSystems::lock, LockChecker::check),
                "list-append", check((seed, size) -> ModelDatabase.history(Isolation.SERIALIZABLE, seed, size),
                        history -> ListAppendChecker.check(history, Isolation.STRICT_SERIALIZABLE))));
    }

    private static <H> BiFunction<Long, Integer, Supplier<List<Anomaly>>> check(BiFunction<Long, Integer, H> histories,
            Function<H, List<Anomaly>> checker) {
        return (seed, size) -> {
            H history = histories.apply(seed, size);
            return () -> checker.apply(history);
        };
    }
}

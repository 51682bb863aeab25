package dev.detsim.check.oracle;

import dev.detsim.check.Isolation;
import dev.detsim.check.ListAppendChecker;
import dev.detsim.check.Transaction;
import dev.detsim.check.oracle.Op.Ending;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Histories of list-append transactions. One is valid if some order of commits gives each read a state that the level allows. No graph is built. */
record ListOracle(Isolation level) {
    private static final List<String> KEYS = List.of("x", "y", "z");
    private static final State EMPTY = new State(Map.of(), Integer.MAX_VALUE);

    /** The lists after a commit, with the end of its transaction. */
    private record State(Map<String, List<Long>> lists, int end) {
        List<Long> get(String key) {
            return lists.getOrDefault(key, List.of());
        }
    }

    /** The result of a read, and the earlier appends of its transaction to that list. */
    private record Seen(String key, List<Long> values, List<Long> own) {
        boolean isOf(State state) {
            return values.equals(Stream.concat(state.get(key).stream(), own.stream()).toList());
        }
    }

    Comparison compare(Random random) {
        var script = generate(random);
        var ops = script.finish();
        boolean isStrict = level == Isolation.STRICT_SERIALIZABLE || level == Isolation.STRONG_SNAPSHOT_ISOLATION;
        boolean isValid = level == Isolation.READ_UNCOMMITTED ? hasOrderOfWrites(ops)
                : Orders.exists(ops, (first, second) -> isStrict && first.precedes(second), List.of(EMPTY),
                        (states, op) -> canCommit(states, op)
                                ? List.of(Orders.plus(states,
                                        new State(apply(states.getLast().lists, op.input().steps()), op.end())))
                                : List.of());
        return new Comparison(ops, isValid, ListAppendChecker.check(script.history, level),
                level == Isolation.SNAPSHOT_ISOLATION && hasUnorderedWriters(ops));
    }

    private boolean canCommit(List<State> states, Op<Transaction, List<List<Long>>> op) {
        var reads = reads(op);
        var latest = states.getLast();
        if (level == Isolation.READ_COMMITTED) {
            return reads.stream()
                    .allMatch(read -> read.own.isEmpty() ? states.stream().anyMatch(read::isOf) : read.isOf(latest));
        }
        for (var snapshot : states.reversed()) {
            if (reads.stream().allMatch(read -> read.isOf(snapshot))
                    && KEYS.stream()
                            .allMatch(key -> appends(op, key).isEmpty() || snapshot.get(key).equals(latest.get(key)))) {
                return true;
            }
            if (level != Isolation.SNAPSHOT_ISOLATION
                    && (level != Isolation.STRONG_SNAPSHOT_ISOLATION || snapshot.end < op.start())) {
                return false;
            }
        }
        return false;
    }

    /** Dirty reads may show any appends. Only the last of a list's fullest reads must agree with the order of the acknowledged transactions. */
    private static boolean hasOrderOfWrites(List<Op<Transaction, List<List<Long>>>> ops) {
        var committed = ops.stream().filter(Op::isOk).toList();
        var fullest = new TreeMap<String, List<Long>>();
        for (var op : committed) {
            for (var read : reads(op)) {
                var foreign = read.values.stream().filter(value -> !appends(op, read.key).contains(value));
                if (!Orders.isDistinct(read.values) || !appends(ops, read.key).containsAll(read.values)
                        || !Stream.concat(foreign, read.own.stream()).toList().equals(read.values)) {
                    return false;
                }
                fullest.merge(read.key, read.values.stream().filter(appends(committed, read.key)::contains).toList(),
                        (old, next) -> old.size() > next.size() ? old : next);
            }
        }
        return Orders.anyPermutation(committed, order -> fullest.entrySet().stream()
                .allMatch(read -> Collections.indexOfSubList(appends(order, read.getKey()), read.getValue()) == 0));
    }

    /** Returns whether the reads are so incomplete that two committed transactions have unread appends to one list. */
    private static boolean hasUnorderedWriters(List<Op<Transaction, List<List<Long>>>> ops) {
        var read = ops.stream().filter(Op::isOk).flatMap(op -> op.output().stream()).flatMap(List::stream).toList();
        var committed = ops.stream()
                .filter(op -> op.isOk() || KEYS.stream().anyMatch(key -> !Collections.disjoint(read, appends(op, key))))
                .toList();
        return KEYS.stream()
                .anyMatch(key -> committed.stream().filter(op -> !read.containsAll(appends(op, key))).count() > 1);
    }

    private static List<Long> appends(List<Op<Transaction, List<List<Long>>>> ops, String key) {
        return ops.stream().flatMap(op -> appends(op, key).stream()).toList();
    }

    private static List<Long> appends(Op<Transaction, List<List<Long>>> op, String key) {
        return apply(Map.of(), op.input().steps()).getOrDefault(key, List.of());
    }

    private static List<Seen> reads(Op<Transaction, List<List<Long>>> op) {
        var reads = new ArrayList<Seen>();
        var steps = op.input().steps();
        for (int i = 0; i < steps.size() && op.isOk(); i++) {
            if (steps.get(i) instanceof Transaction.Read(String key)) {
                reads.add(new Seen(key, op.output().get(reads.size()),
                        apply(Map.of(), steps.subList(0, i)).getOrDefault(key, List.of())));
            }
        }
        return reads;
    }

    private static Map<String, List<Long>> apply(Map<String, List<Long>> before, List<Transaction.Step> steps) {
        var after = new HashMap<>(before);
        for (var step : steps) {
            if (step instanceof Transaction.Append(String key, long value)) {
                after.put(key, Orders.plus(after.getOrDefault(key, List.of()), value));
            }
        }
        return after;
    }

    /** The database reads old states. It sometimes overwrites, drops, tears or reverses the appends of a transaction. */
    private static Script<Transaction, List<List<Long>>> generate(Random random) {
        var script = new Script<Transaction, List<List<Long>>>(random);
        var states = new ArrayList<>(List.of(EMPTY.lists));
        Supplier<Map<String, List<Long>>> anyState = () -> states.get(random.nextInt(states.size()));
        int keys = random.nextInt(2, KEYS.size() + 1);
        long value = 0;
        for (int left = random.nextInt(1, 6); left > 0; left--) {
            var snapshot = random.nextBoolean() ? states.getLast() : anyState.get();
            var steps = new ArrayList<Transaction.Step>();
            var results = new ArrayList<List<Long>>();
            for (int count = random.nextInt(1, 5); count > 0; count--) {
                String key = KEYS.get(random.nextInt(keys));
                steps.add(random.nextBoolean() ? new Transaction.Read(key) : new Transaction.Append(key, ++value));
                if (steps.getLast() instanceof Transaction.Read) {
                    results.add(script.damaged(apply(random.nextInt(8) == 0 ? anyState.get() : snapshot, steps)
                            .getOrDefault(key, List.of()), 20));
                }
            }
            if (script.add(new Transaction(steps), results)) {
                states.add(switch (random.nextInt(16)) {
                    case 0 -> apply(snapshot, steps);
                    case 1 -> apply(states.getLast(), steps.reversed());
                    case 2 -> apply(states.getLast(), steps.stream().filter(_ -> random.nextBoolean()).toList());
                    default -> apply(states.getLast(), steps);
                });
            }
        }
        script.finish();
        var last = random.nextInt(8) == 0 ? anyState.get() : states.getLast();
        script.add("a", new Transaction(KEYS.stream().<Transaction.Step>map(Transaction.Read::new).toList()),
                KEYS.stream().map(key -> script.damaged(last.getOrDefault(key, List.of()), 12)).toList(), Ending.OK);
        return script;
    }
}

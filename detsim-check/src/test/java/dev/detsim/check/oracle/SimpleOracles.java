package dev.detsim.check.oracle;

import dev.detsim.check.BankChecker;
import dev.detsim.check.BankOp;
import dev.detsim.check.KeyValueModel;
import dev.detsim.check.KeyValueOp;
import dev.detsim.check.Linearizability;
import dev.detsim.check.LockChecker;
import dev.detsim.check.LockOp;
import dev.detsim.check.Reply;
import dev.detsim.check.SetChecker;
import dev.detsim.check.SetOp;
import dev.detsim.check.UniqueIdChecker;
import dev.detsim.check.oracle.Op.Ending;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Histories of sets, banks, locks, IDs and key-value stores, and the definitions of valid ones. */
final class SimpleOracles {
    private static final List<Long> BALANCES = List.of(2L, 2L, 2L);
    private static final long TOTAL = 6;
    private static final int FREE = -1;

    private SimpleOracles() {
    }

    static Comparison set(Random random) {
        var script = new Script<SetOp, List<Long>>(random);
        var stored = new ArrayList<Long>();
        for (long element = random.nextInt(1, 6); element > 0; element--) {
            if (random.nextInt(3) == 0) {
                script.add(new SetOp.Read(), script.damaged(stored, 3));
            } else if (script.add(new SetOp.Add(element), List.of())) {
                stored.add(element);
            }
        }
        if (random.nextBoolean()) {
            script.finish();
        }
        Script.CLIENTS.forEach(client -> script.add(client, new SetOp.Read(), script.damaged(stored, 8), Ending.OK));
        var ops = script.finish();
        int firstFinal = ops.get(ops.size() - Script.CLIENTS.size()).start();
        return new Comparison(ops, LongStream.range(0, 8).allMatch(element -> explains(ops, element, firstFinal)),
                SetChecker.check(script.history));
    }

    /** Each element appears at one moment, or never. Only the final reads must show it from then on. */
    private static boolean explains(List<Op<SetOp, List<Long>>> ops, long element, int firstFinal) {
        var relevant = ops.stream().filter(op -> op.input() instanceof SetOp.Add add ? add.element() == element
                : op.isOk() && (op.start() >= firstFinal || op.output().contains(element))).toList();
        return Orders.exists(relevant, Op::precedes, 0, (copies, op) -> op.input() instanceof SetOp.Add ? List.of(1)
                : Orders.onlyIf(Collections.frequency(op.output(), element) == copies, copies));
    }

    /** The reference is a serializable bank. The checker promises less: that some transfers, not those of the history, explain each read. */
    static Comparison bank(Random random) {
        var script = new Script<BankOp, List<Long>>(random);
        var balances = BALANCES;
        for (int left = random.nextInt(2, 7); left > 0; left--) {
            var transfer = new BankOp.Transfer(random.nextInt(3), random.nextInt(3), random.nextInt(1, 3));
            if (left == 1 || random.nextInt(3) == 0) {
                script.add(new BankOp.Read(),
                        random.nextInt(100) == 0 ? List.of(Long.MAX_VALUE, Long.MAX_VALUE, TOTAL + 2)
                                : script.damaged(balances, 5));
            } else if (script.add(transfer, List.of())) {
                balances = moved(balances, transfer, random.nextInt(3) == 0);
            }
        }
        var ops = script.finish();
        boolean isValid = Orders.exists(ops, (_, _) -> false, BALANCES,
                (state, op) -> op.input() instanceof BankOp.Transfer transfer
                        ? List.of(moved(state, transfer, false)) : Orders.onlyIf(op.mayReturn(state), state));
        var reachable =
                LongStream.rangeClosed(0, TOTAL).boxed().flatMap(first -> LongStream.rangeClosed(0, TOTAL - first)
                        .mapToObj(second -> List.of(first, second, TOTAL - first - second))).toList();
        return new Comparison(ops, isValid, BankChecker.check(script.history, BALANCES.size(), TOTAL), ops.stream()
                .filter(op -> op.input() instanceof BankOp.Read)
                .allMatch(op -> reachable.stream().anyMatch(op::mayReturn)));
    }

    private static List<Long> moved(List<Long> before, BankOp.Transfer transfer, boolean overdraws) {
        var after = new ArrayList<>(before);
        if (overdraws || before.get(transfer.from()) >= transfer.amount()) {
            after.set(transfer.from(), after.get(transfer.from()) - transfer.amount());
            after.set(transfer.to(), after.get(transfer.to()) + transfer.amount());
        }
        return after;
    }

    static Comparison lock(Random random) {
        var script = new Script<LockOp, Boolean>(random);
        var holders = new HashSet<String>();
        for (int left = random.nextInt(5, 11); left > 0; left--) {
            String client = Script.CLIENTS.get(random.nextInt(3));
            boolean releases = holders.remove(client) == (random.nextInt(6) > 0);
            if (!releases) {
                holders.add(client);
            }
            script.add(client, releases ? LockOp.RELEASE : LockOp.ACQUIRE, random.nextInt(8) > 0, script.anyEnding());
        }
        var ops = script.finish();
        var effective = ops.stream().filter(op -> op.input() == LockOp.RELEASE || isGranted(op)).toList();
        var crashes =
                effective.stream().filter(SimpleOracles::isGranted).flatMap(grant -> crash(grant, effective).stream());
        // The state is the start of the acquire that holds the lock.
        boolean isValid = Orders.exists(Stream.concat(effective.stream(), crashes).toList(), Op::precedes, FREE,
                (holder, op) -> isGranted(op) ? Orders.onlyIf(holder == FREE, op.start())
                        : holder != FREE && holder == grantOf(op, effective) ? List.of(FREE)
                                : Orders.onlyIf(op.isOk(), holder));
        return new Comparison(ops, isValid, LockChecker.check(script.history));
    }

    private static boolean isGranted(Op<LockOp, Boolean> op) {
        return op.input() == LockOp.ACQUIRE && op.isOk() && op.output();
    }

    /** Returns the start of the client's latest successful acquire. A release can end only that hold. */
    private static int grantOf(Op<LockOp, Boolean> op, List<Op<LockOp, Boolean>> ops) {
        return ops.stream()
                .filter(each -> isGranted(each) && each.client().equals(op.client()) && each.start() <= op.start())
                .mapToInt(Op::start).max().orElse(FREE);
    }

    /** A holder may crash after the last operation of its hold, which acts as a release with an unknown outcome. */
    private static Optional<Op<LockOp, Boolean>> crash(Op<LockOp, Boolean> grant, List<Op<LockOp, Boolean>> ops) {
        return ops.stream().filter(op -> grantOf(op, ops) == grant.start()).max(Comparator.comparingInt(Op::start))
                .map(last -> new Op<>(grant.client(), LockOp.RELEASE, true, Ending.UNKNOWN, last.start(),
                        Integer.MAX_VALUE));
    }

    static Comparison ids(Random random) {
        var script = new Script<Integer, Object>(random);
        int shape = random.nextInt(4);
        // The input is the number behind the ID.
        random.ints(random.nextInt(2, 6), 0, 8).forEach(
                id -> script.add(id, List.<Object>of(id, "id" + id, List.of(id), new byte[] {(byte) id}).get(shape)));
        var ops = script.finish();
        return new Comparison(ops, Orders.exists(ops, Op::precedes, List.<Integer>of(),
                (used, op) -> Orders.onlyIf(!used.contains(op.input()), Orders.plus(used, op.input()))),
                UniqueIdChecker.check(script.history));
    }

    static Comparison keyValue(Random random) {
        var script = new Script<KeyValueOp, Reply>(random);
        for (int left = random.nextInt(2, 8); left > 0; left--) {
            String key = random.nextInt(4) == 0 ? "x" : "y";
            String old = random.nextBoolean() ? null : "" + random.nextInt(2);
            String value = "" + random.nextInt(2);
            switch (random.nextInt(3)) {
                case 0 -> script.add(new KeyValueOp.Put(key, value), new Reply.Done());
                case 1 -> script.add(new KeyValueOp.Get(key), new Reply.Value(old));
                default -> script.add(new KeyValueOp.Cas(key, old, value), new Reply.Swapped(random.nextBoolean()));
            }
        }
        var ops = script.finish();
        return new Comparison(ops, Orders.exists(ops, Op::precedes, Map.<String, String>of(), SimpleOracles::step),
                Linearizability.anomalies(script.history, new KeyValueModel()));
    }

    private static List<Map<String, String>> step(Map<String, String> before, Op<KeyValueOp, Reply> op) {
        Map<String, String> after = new HashMap<>(before);
        Reply reply = switch (op.input()) {
            case KeyValueOp.Get get -> new Reply.Value(before.get(get.key()));
            case KeyValueOp.Put put -> {
                after.put(put.key(), put.value());
                yield new Reply.Done();
            }
            case KeyValueOp.Cas cas ->
                new Reply.Swapped(cas.expect() == null ? after.putIfAbsent(cas.key(), cas.update()) == null
                        : after.replace(cas.key(), cas.expect(), cas.update()));
        };
        return Orders.onlyIf(op.mayReturn(reply), after);
    }
}

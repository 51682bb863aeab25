package dev.detsim.check;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * Finds a read of a growing counter that lacks what an earlier read has shown. A read above the known minimum includes adds that are still
 * pending. It is charged to those that are acknowledged first, which leaves the lowest minimum for later reads.
 */
final class CounterFloor {
    /** The amount of each pending add that no read has been charged to. */
    private final NavigableMap<Operation<CounterOp, Long>, Long> pending = new TreeMap<>(CounterChecker.BY_END);
    /** The last read that raised the minimum, and the first adds that have raised it since. */
    private final List<Operation<CounterOp, Long>> reasons = new ArrayList<>();
    private long floor;

    private CounterFloor() {
    }

    /** Checks a history that has no negative add. */
    static void check(List<Operation<CounterOp, Long>> operations, Anomalies anomalies) {
        var counter = new CounterFloor();
        var running = new PriorityQueue<>(CounterChecker.BY_END);
        for (var next : operations) {
            while (!running.isEmpty() && running.element().end() < next.invoked()) {
                counter.end(running.remove());
            }
            running.add(next);
            if (next.input() instanceof CounterOp.Add add) {
                counter.pending.put(next, add.delta());
            } else if (!next.isOpen() && next.output() < counter.floor) {
                anomalies.add("too low", next.withLast(CounterChecker.SHOWN, counter.reasons.stream()),
                        () -> "the counter is " + next.output()
                                + ", but an earlier read and the adds since then require " + counter.floor);
                return;
            }
        }
    }

    private void end(Operation<CounterOp, Long> operation) {
        if (operation.input() instanceof CounterOp.Add) {
            long rest = Objects.requireNonNullElse(pending.remove(operation), 0L);
            floor += rest;
            if (rest > 0 && reasons.size() < CounterChecker.SHOWN) {
                reasons.add(operation);
            }
        } else if (operation.output() > floor) {
            reasons.clear();
            reasons.add(operation);
            raiseTo(operation.output());
        }
    }

    private void raiseTo(long value) {
        while (floor < value && !pending.isEmpty()) {
            var add = pending.pollFirstEntry();
            long charged = Math.min(add.getValue(), value - floor);
            floor += charged;
            if (charged < add.getValue()) {
                pending.put(add.getKey(), add.getValue() - charged);
            }
        }
    }
}

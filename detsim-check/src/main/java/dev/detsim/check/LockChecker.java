package dev.detsim.check;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that a lock is linearizable. A client certainly holds the lock from the return of its acquire until it invokes the release. The
 * anomaly {@code two holders} is an acquire that returns during that time of another client.
 *
 * <p>An acquire may always be refused. A client that never tries to release may have crashed, so the lock may be taken from it at any time,
 * even before its acquire returns. A release that {@linkplain Invocation#fail failed} releases nothing. The checker sorts the history, and needs no search.
 */
public final class LockChecker {

    private LockChecker() {
    }

    /** A time during which a client certainly held the lock. */
    private record Hold(Operation<LockOp, Boolean> acquire, Operation<LockOp, Boolean> release) {
    }

    /**
     * Checks a history.
     *
     * @param history the acquires and releases of one lock, which is free at first
     * @return the first anomaly, if there is one
     */
    public static List<Anomaly> check(History<LockOp, Boolean> history) {
        return Unobserved.call(() -> find(history));
    }

    private static List<Anomaly> find(History<LockOp, Boolean> history) {
        var anomalies = new Anomalies(history, LockOp.ACQUIRE::equals);
        var events = history.operations().stream()
                .filter(each -> each.input() == LockOp.RELEASE || (!each.isOpen() && each.output()))
                .sorted(Comparator.comparingInt(LockChecker::moment)).toList();
        var holds = holds(events, history.failed());
        Hold current = null;
        for (var acquire : events) {
            if (acquire.input() == LockOp.ACQUIRE) {
                var hold = holds.get(acquire.invoked());
                if (current == null || acquire.end() > current.release.invoked()) {
                    current = hold;
                } else if (hold != null || acquire.invoked() > current.acquire.end()) {
                    anomalies.add("two holders", List.of(current.acquire, acquire, current.release),
                            () -> "a client acquired the lock while another client held it");
                    break;
                }
            }
        }
        return anomalies.all();
    }

    /** Returns the event at which the operation can take effect so that the hold is shortest. */
    private static int moment(Operation<LockOp, Boolean> operation) {
        return operation.input() == LockOp.ACQUIRE ? operation.end() : operation.invoked();
    }

    /** Returns the holds whose clients have tried to release the lock, by the numbers of their acquires. */
    private static Map<Integer, Hold> holds(List<Operation<LockOp, Boolean>> events,
            List<Operation<LockOp, Boolean>> failed) {
        var failedReleases = failed.stream().filter(each -> each.input() == LockOp.RELEASE).toList();
        var isFailed = new BitSet();
        failedReleases.forEach(release -> isFailed.set(release.invoked()));
        var holds = new HashMap<Integer, Hold>();
        var held = new HashMap<String, Operation<LockOp, Boolean>>();
        Stream.concat(events.stream(), failedReleases.stream()).sorted(Comparator.comparingInt(LockChecker::moment))
                .forEach(next -> {
                    if (next.input() == LockOp.ACQUIRE) {
                        held.put(next.client(), next);
                    } else {
                        var acquire =
                                isFailed.get(next.invoked()) ? held.get(next.client()) : held.remove(next.client());
                        if (acquire != null) {
                            holds.put(acquire.invoked(), new Hold(acquire, next));
                        }
                    }
                });
        return holds;
    }
}

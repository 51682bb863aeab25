package dev.detsim.tests.generated.model;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Generates waits for a signal: on a monitor, on a condition, and in {@code LockSupport.park}. */
final class Waits {
    private Waits() {
    }

    static Synchronizer monitor(Generator g) {
        var enter = new Code("", List.of(Step.always(s -> {
            if (s.is(Slot.OWNER)) {
                s.enqueue(Slot.ENTRANTS);
            } else {
                s.set(Slot.OWNER, s.thread).skip(1);
            }
        }), entering(_ -> {})));
        var exit =
                new Code("", List.of(Step.always(s -> s.set(Slot.OWNER, 0)).preemptedOnlyWith(Freedom.MONITOR_EXIT)));
        // A thread that is both notified and interrupted may return or throw (JLS 17.2.4).
        var reenter = entering(Waits::finish).or(Freedom.UNSPECIFIED, s -> !s.is(Slot.OWNER) && s.is(Slot.INTERRUPTED),
                s -> own(s).throwsInterrupted());
        return new Synchronizer("final Object monitor = new Object();", () -> {
            var notify = Step.when(s -> s.size(Slot.WAITERS) < 2 && !hasInterruptedWaiter(s), s -> signalAll(s, 0));
            for (int i = 1; i <= 3; i++) {
                int waiter = i;
                notify = notify
                        .or(Freedom.MONITOR_ORDER, s -> s.of(waiter).isIn(Slot.WAITERS) && !hasInterruptedWaiter(s),
                                s -> wake(s.of(waiter), 0))
                        .or(Freedom.UNSPECIFIED, s -> s.of(waiter).isIn(Slot.WAITERS), s -> wake(s.of(waiter), 0));
            }
            var wait = g.oneOf(await("monitor.wait()", false, 0, reenter), await("monitor.wait(1)", true, 0, reenter));
            var action = g.oneOf(Code.EMPTY, wait, wait, new Code("monitor.notify(); ", List.of(notify)),
                    signal("monitor.notifyAll()", s -> signalAll(s, 0)));
            return enter.then(withAccess(g, action)).then(exit).within("synchronized (monitor) { %s} ");
        });
    }

    private static Step entering(Consumer<State> then) {
        return Step.when(s -> !s.is(Slot.OWNER) && s.size(Slot.ENTRANTS) == 1, s -> then.accept(own(s)))
                .or(Freedom.MONITOR_ORDER, s -> !s.is(Slot.OWNER), s -> then.accept(own(s)));
    }

    static Synchronizer condition(Generator g) {
        var reacquire = Step.when(s -> !s.is(Slot.OWNER) && s.head(Slot.ENTRANTS) == s.thread,
                s -> finish(own(s).set(Slot.COUNT, 1)));
        return new Synchronizer(Locks.declaration(false) + " final Condition condition = lock.newCondition();",
                "lock.isLocked()", () -> {
                    var action = g.oneOf(await("condition.await()", false, 1, reacquire),
                            await("condition.await(1, MILLISECONDS)", true, 1, reacquire),
                            signal("condition.signal()", s -> signalFirst(s, 1)),
                            signal("condition.signalAll()", s -> signalAll(s, 1)),
                            Code.test("lock.hasWaiters(condition)", s -> s.is(Slot.WAITERS)));
                    return Locks.acquire(g, "lock", Locks.exclusive(false))
                            .onSuccess(Locks.guarded(g, withAccess(g, action), Locks.unlock()));
                });
    }

    private static Code withAccess(Generator g, Code action) {
        return g.oneOf(g.access().then(action), action.then(g.access()));
    }

    private static Code signal(String statement, Consumer<State> effect) {
        return new Code(statement + "; ",
                List.of(Step.when(s -> !hasInterruptedWaiter(s), effect).or(Freedom.UNSPECIFIED, _ -> true, effect)));
    }

    private static boolean hasInterruptedWaiter(State s) {
        return IntStream.rangeClosed(1, 3).mapToObj(s::of)
                .anyMatch(other -> other.isIn(Slot.WAITERS) && other.is(Slot.INTERRUPTED));
    }

    /** Returns a wait. {@code waiting} is the value of {@link Slot#WAITING} while the thread reacquires the lock. */
    private static Code await(String statement, boolean isTimed, int waiting, Step reacquire) {
        var release = Step.when(s -> s.is(Slot.INTERRUPTED), s -> s.throwsInterrupted().skip(2))
                .or(Freedom.NONE, s -> !s.is(Slot.INTERRUPTED),
                        s -> s.set(Slot.OWNER, 0).set(Slot.COUNT, 0).set(Slot.WAITING, 1).enqueue(Slot.WAITERS))
                .or(Freedom.SPURIOUS_WAKEUP, s -> !isTimed && !s.is(Slot.INTERRUPTED), s -> s.returns(1).skip(2));
        // A thread that leaves the wait set by itself may overtake the queue.
        Consumer<State> leaves = s -> {
            s.leave(Slot.WAITERS).set(Slot.WAITING, waiting).set(Slot.SAVED, s.get(Slot.INTERRUPTED));
            if (s.is(Slot.OWNER)) {
                s.enqueue(Slot.ENTRANTS);
            } else {
                finish(own(s).set(Slot.COUNT, waiting).skip(1));
            }
        };
        return Code.call(statement, release,
                Step.when(s -> s.is(Slot.INTERRUPTED), leaves).or(isTimed ? Freedom.TIMEOUT : Freedom.SPURIOUS_WAKEUP,
                        _ -> true, leaves),
                reacquire);
    }

    private static State own(State s) {
        return s.leave(Slot.ENTRANTS).set(Slot.OWNER, s.thread);
    }

    private static void finish(State s) {
        if (s.getAndSet(Slot.SAVED, 0) == 1) {
            s.throwsInterrupted();
        } else {
            s.returns(1);
        }
    }

    private static void wake(State waiter, int waiting) {
        waiter.leave(Slot.WAITERS).enqueue(Slot.ENTRANTS).set(Slot.WAITING, waiting).skip(1);
    }

    private static void signalFirst(State s, int waiting) {
        if (s.is(Slot.WAITERS)) {
            wake(s.of(s.head(Slot.WAITERS)), waiting);
        }
    }

    private static void signalAll(State s, int waiting) {
        while (s.is(Slot.WAITERS)) {
            signalFirst(s, waiting);
        }
    }

    static Synchronizer parking(Generator g) {
        Predicate<State> mayReturn = s -> s.is(Slot.PERMIT) || s.is(Slot.INTERRUPTED);
        Consumer<State> returns = s -> s.set(Slot.PERMIT, 0).returns(1);
        var park = Code.call("LockSupport.park()",
                Step.when(mayReturn, returns.andThen(s -> s.skip(1))).or(Freedom.NONE, mayReturn.negate(),
                        s -> s.set(Slot.WAITING, 1)),
                Step.when(mayReturn, returns).or(Freedom.SPURIOUS_WAKEUP, _ -> true, s -> s.returns(1)));
        return new Synchronizer("", () -> {
            int other = g.otherThread();
            Consumer<State> grants = s -> s.of(other).set(Slot.PERMIT, 1);
            Predicate<State> isStarted = s -> s.of(other).is(Slot.STARTED);
            var unpark = Step.when(isStarted, grants).or(Freedom.UNSPECIFIED, isStarted.negate(), _ -> {});
            return g.oneOf(park, new Code("LockSupport.unpark(t" + other + "); ", List.of(unpark)));
        });
    }
}

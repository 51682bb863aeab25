package dev.detsim.tests.generated.model;

import java.util.function.Predicate;

/** Generates uses of the synchronizers that count permits or arrivals. */
final class Coordinators {
    private Coordinators() {
    }

    static Synchronizer semaphore(Generator g) {
        boolean isFair = g.oneOf(true, false);
        int initial = g.oneOf(0, 1);
        var permit = Acquisition.queued(s -> initial + s.get(Slot.COUNT) > 0, s -> s.add(Slot.COUNT, -1),
                s -> !isFair || !s.is(Slot.ENTRANTS));
        var release = Code.statement("permits.release()", s -> s.add(Slot.COUNT, 1));
        return new Synchronizer("final Semaphore permits = new Semaphore(%d, %s);".formatted(initial, isFair), () -> {
            var acquire = g.oneOf(permit.interruptible("permits.acquire()"),
                    permit.blocking("permits.acquireUninterruptibly()"),
                    permit.attempt("permits.tryAcquire() ? 1 : 0"),
                    permit.timed("r = permits.tryAcquire(1, MILLISECONDS) ? 1 : 0"));
            return g.oneOf(acquire, release, acquire.onSuccess(Locks.guarded(g, g.access(), release)),
                    Code.number("permits.availablePermits()", s -> initial + s.get(Slot.COUNT)));
        });
    }

    static Synchronizer latch(Generator g) {
        int count = g.oneOf(1, 1, 2);
        var open = Acquisition.queued(s -> s.get(Slot.COUNT) >= count, _ -> {}, _ -> true);
        var countDown = Code.statement("latch.countDown()", s -> s.add(Slot.COUNT, 1));
        return new Synchronizer("final CountDownLatch latch = new CountDownLatch(%d);".formatted(count),
                () -> g.oneOf(countDown, countDown, open.interruptible("latch.await()"),
                        open.timed("r = latch.await(1, MILLISECONDS) ? 1 : 0"),
                        Code.number("latch.getCount()", s -> Math.max(0, count - s.get(Slot.COUNT)))));
    }

    /** {@link Slot#OWNER} is the waiting party, and {@link Slot#COUNT} is set once the barrier is broken. */
    static Synchronizer barrier(Generator g) {
        var arrive = Step.always(s -> {
            if (s.is(Slot.COUNT)) {
                s.returns(State.THROWN).skip(1);
            } else if (s.is(Slot.INTERRUPTED)) {
                s.set(Slot.COUNT, 1).throwsInterrupted().skip(1);
            } else if (s.is(Slot.OWNER)) {
                s.set(Slot.OWNER, 0).returns(0).skip(1);
            } else {
                s.set(Slot.OWNER, s.thread).set(Slot.WAITING, 1);
            }
        });
        Predicate<State> waits = s -> s.get(Slot.OWNER) == s.thread;
        var leave = Step.when(waits.negate(), s -> s.returns(1))
                .or(Freedom.NONE, waits.and(s -> s.is(Slot.COUNT)), s -> s.returns(State.THROWN))
                .or(Freedom.NONE, waits.and(s -> !s.is(Slot.COUNT) && s.is(Slot.INTERRUPTED)),
                        s -> s.set(Slot.COUNT, 1).throwsInterrupted());
        var await = Code.call("r = barrier.await()", arrive, leave);
        return new Synchronizer("final CyclicBarrier barrier = new CyclicBarrier(2);",
                () -> g.oneOf(await, await, await, Code.test("barrier.isBroken()", s -> s.is(Slot.COUNT)),
                        Code.number("barrier.getNumberWaiting()", s -> s.is(Slot.OWNER) && !s.is(Slot.COUNT) ? 1 : 0)));
    }

    static Synchronizer phaser(Generator g) {
        var arrive = Code.number("phaser.arrive()", s -> s.getAndSet(Slot.COUNT, s.get(Slot.COUNT) + 1) / 2);
        var advance = Acquisition.ofEvent(s -> s.get(Slot.COUNT) >= 2, _ -> 1);
        return new Synchronizer("final Phaser phaser = new Phaser(2);",
                () -> g.oneOf(arrive, arrive, arrive.then(advance.blocking("phaser.awaitAdvance(0)")),
                        Code.number("phaser.getPhase()", s -> s.get(Slot.COUNT) / 2)));
    }
}

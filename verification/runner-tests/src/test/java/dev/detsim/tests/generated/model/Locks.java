package dev.detsim.tests.generated.model;

/** Generates uses of the locks in {@code java.util.concurrent.locks}. */
final class Locks {
    private Locks() {
    }

    static Synchronizer reentrant(Generator g) {
        boolean isFair = g.oneOf(true, false);
        var lock = exclusive(isFair);
        return new Synchronizer(declaration(isFair), "lock.isLocked()", () -> {
            var nested = acquire(g, "lock", lock).onSuccess(guarded(g, g.access(), unlock()));
            var section = acquire(g, "lock", lock)
                    .onSuccess(owned(g, g.oneOf(g.access(), g.access(), g.access(), nested), "lock", unlock()));
            return g.oneOf(section, section, section,
                    g.access().then(g.oneOf(Code.test("lock.isLocked()", s -> s.is(Slot.OWNER)),
                            Code.test("lock.hasQueuedThreads()", s -> s.is(Slot.ENTRANTS)))));
        });
    }

    static String declaration(boolean isFair) {
        return "final ReentrantLock lock = new ReentrantLock(%s); void release() { lock.unlock(); }".formatted(isFair);
    }

    static Acquisition exclusive(boolean isFair) {
        return Acquisition.queued(s -> !s.is(Slot.OWNER) || s.get(Slot.OWNER) == s.thread,
                s -> s.set(Slot.OWNER, s.thread).add(Slot.COUNT, 1),
                s -> !isFair || s.is(Slot.OWNER) || !s.is(Slot.ENTRANTS));
    }

    static Code unlock() {
        return Code.statement("lock.unlock()",
                s -> s.set(Slot.OWNER, s.add(Slot.COUNT, -1).is(Slot.COUNT) ? s.thread : 0));
    }

    /** The lock is fair, because the specification does not say when a reader overtakes a writer otherwise. */
    static Synchronizer readWrite(Generator g) {
        return new Synchronizer("final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true); "
                + "final Lock read = lock.readLock(), write = lock.writeLock(); void release() { write.unlock(); }",
                "lock.isWriteLocked() || lock.getReadLockCount() > 0",
                () -> g.oneOf(
                        acquire(g, "read", reader(true)).onSuccess(
                                guarded(g, g.access(), Code.statement("read.unlock()", s -> s.add(Slot.COUNT, -1)))),
                        acquire(g, "write", writer(true)).onSuccess(owned(g, g.access(), "write",
                                Code.statement("write.unlock()", s -> s.set(Slot.OWNER, 0)))),
                        observeReadWrite(g)));
    }

    static Synchronizer stamped(Generator g) {
        return new Synchronizer("final StampedLock lock = new StampedLock();",
                "lock.isWriteLocked() || lock.isReadLocked()", () -> {
                    var write = g.oneOf(writer(false).blocking("stamp = lock.writeLock()"),
                            writer(false).attempt("(stamp = lock.tryWriteLock()) == 0 ? 0 : 1"));
                    var endWrite = Code.statement(g.oneOf("lock.unlockWrite(stamp)", "lock.unlock(stamp)"),
                            s -> s.set(Slot.OWNER, 0));
                    var endRead = Code.statement("lock.unlockRead(stamp)", s -> s.add(Slot.COUNT, -1));
                    return g.oneOf(write.onSuccess(guarded(g, g.access(), endWrite)),
                            reader(false).attempt("(stamp = lock.tryReadLock()) == 0 ? 0 : 1")
                                    .onSuccess(guarded(g, g.access(), endRead)),
                            g.oneOf(observeReadWrite(g),
                                    g.access().then(Code.test("lock.tryOptimisticRead() == 0", s -> s.is(Slot.OWNER)))))
                            .within("{ long stamp = 0; %s} ");
                });
    }

    private static Acquisition reader(boolean isFair) {
        return Acquisition.queued(s -> !s.is(Slot.OWNER), s -> s.add(Slot.COUNT, 1),
                s -> !isFair || !s.is(Slot.ENTRANTS));
    }

    private static Acquisition writer(boolean isFair) {
        return Acquisition.queued(s -> !s.is(Slot.OWNER) && !s.is(Slot.COUNT), s -> s.set(Slot.OWNER, s.thread),
                s -> !isFair || !s.is(Slot.ENTRANTS));
    }

    private static Code observeReadWrite(Generator g) {
        return g.access().then(g.oneOf(Code.test("lock.isWriteLocked()", s -> s.is(Slot.OWNER)),
                Code.number("lock.getReadLockCount()", s -> s.get(Slot.COUNT))));
    }

    static Code acquire(Generator g, String name, Acquisition lock) {
        return g.oneOf(lock.blocking(name + ".lock()"), lock.attempt(name + ".tryLock() ? 1 : 0"),
                g.oneOf(lock.interruptible(name + ".lockInterruptibly()"),
                        lock.timed("r = " + name + ".tryLock(1, MILLISECONDS) ? 1 : 0")));
    }

    /** Returns a body with a {@code finally} block that releases a lock itself, and does nothing else that other threads can see. */
    static Code guarded(Generator g, Code body, Code unlock) {
        var block = unlock
                .within(g.oneOf("%s", "r = r > 0 ? 1 : 2; %s", "if (r > 0) { %s} else { %s} ", "while (r > 0) r--; %s",
                        "switch (r) { case 0 -> r = 2; case 1 -> r = 3; default -> r = 4; } %s",
                        "try { r = 1 / (r + 1); } finally { %s} ",
                        "try { r = 1 / (r + 1); } catch (ArithmeticException e) { r = 0; } %s",
                        "if (r < 0) throw new Error(); %s"))
                .within("finally { %s} ");
        return g.oneOf(true, true, true, false) ? body.within("try { %s} ").then(block)
                : body.within("try { %sthrow new ArithmeticException(); } ").then(block)
                        .within("try { %s} catch (ArithmeticException expected) { } ");
    }

    /** Adds the forms in which a killed thread releases only a lock that has an owner. */
    private static Code owned(Generator g, Code body, String name, Code unlock) {
        var hidden = new Code("", unlock.steps());
        return g.oneOf(guarded(g, body, unlock), g.oneOf(body.then(hidden).within("try { %s} finally { release(); } "),
                body.then(hidden)
                        .within("try (AutoCloseable _ = " + name
                                + "::unlock) { %s} catch (Exception e) { throw new Error(e); } "),
                body.within("try { %s} ").then(g.access().then(unlock).within("finally { %s} "))));
    }
}

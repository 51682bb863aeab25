package dev.detsim.tests.generated.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Generates a program from a number: two or three threads that use two volatile fields, an atomic variable and one synchronizer. */
public final class Generator {
    private static final List<Function<Generator, Synchronizer>> SYNCHRONIZERS =
            List.of(Locks::reentrant, Locks::readWrite, Locks::stamped,
                    Waits::monitor, Waits::condition, Waits::parking, Coordinators::semaphore, Coordinators::latch,
                    Coordinators::barrier,
                    Coordinators::phaser, Handoffs::blockingQueue, Handoffs::synchronousQueue, Handoffs::future,
                    g -> new Synchronizer("", g::threadOperation), Callbacks::update);

    private final SplittableRandom random;
    private final int threads;
    private int thread;

    private Generator(int number) {
        random = new SplittableRandom(number);
        threads = oneOf(2, 2, 3);
    }

    /** Returns the program with this number. */
    public static Program program(int number) {
        var g = new Generator(number);
        var synchronizer = SYNCHRONIZERS.get(number % SYNCHRONIZERS.size()).apply(g);
        var bodies = new ArrayList<Code>();
        for (g.thread = 1; g.thread <= g.threads; g.thread++) {
            var body = Code.EMPTY;
            for (int other = 2; g.thread == 1 && other <= g.threads; other++) {
                int started = other;
                body = body.then(Code.statement("t" + other + ".start()", s -> s.of(started).set(Slot.STARTED, 1)));
            }
            bodies.add(body.then(g.body(synchronizer)));
        }
        return new Program("Program" + number, synchronizer, bodies, g.oneOf(true, false, false, false));
    }

    private Code body(Synchronizer synchronizer) {
        var parts = new ArrayList<>(List.of(synchronizer.operations().get()));
        for (int more = threads == 2 ? oneOf(1, 2) : oneOf(0, 1); more > 0; more--) {
            parts.add(oneOf(access(), access(), access(), observation(), interrupt(), synchronizer.operations().get()));
        }
        Collections.shuffle(parts, random);
        return parts.stream().reduce(Code.EMPTY, Code::then);
    }

    @SafeVarargs
    final <T> T oneOf(T... options) {
        return options[random.nextInt(options.length)];
    }

    /** Returns the thread whose code is being generated. */
    int thread() {
        return thread;
    }

    int otherThread() {
        return (thread + random.nextInt(threads - 1)) % threads + 1;
    }

    /** Returns an access to shared memory. Most use the same field, so that they conflict. */
    Code access() {
        var slot = oneOf(Slot.X, Slot.X, Slot.X, Slot.X, Slot.Y);
        var field = slot.name().toLowerCase(Locale.ROOT);
        var read = Code.number(field, s -> s.get(slot));
        var write = Code.statement(field + " = " + thread, s -> s.set(slot, s.thread));
        var increment = new Code(field + "++; ", List.of(Step.always(s -> s.set(Slot.SAVED, s.get(slot))),
                Step.always(s -> s.set(slot, s.getAndSet(Slot.SAVED, 0) + 1))));
        return oneOf(read, read, write, write, increment, oneOf(
                Code.number("atomic.incrementAndGet()", s -> s.add(Slot.ATOMIC, 1).get(Slot.ATOMIC)),
                Code.test("atomic.compareAndSet(0, 1)", s -> !s.is(Slot.ATOMIC) && s.getAndSet(Slot.ATOMIC, 1) == 0)
                        .onSuccess(write)));
    }

    private Code interrupt() {
        int other = otherThread();
        return Code.statement("t" + other + ".interrupt()",
                s -> s.of(other).set(Slot.INTERRUPTED, 1).set(Slot.PERMIT, 1));
    }

    private Code observation() {
        int other = otherThread();
        // A thread in a blocking call can also be runnable, before it parks and after each wakeup.
        var isWaiting = Step.when(s -> !s.of(other).is(Slot.WAITING), s -> s.returns(0))
                .or(Freedom.NONE, s -> s.of(other).get(Slot.WAITING) == 1 && !s.of(other).isRunnable(),
                        s -> s.returns(1))
                .or(Freedom.SPIN, s -> s.of(other).is(Slot.WAITING) && !s.of(other).isRunnable(), s -> s.returns(1))
                .or(Freedom.UNSPECIFIED, s -> s.of(other).is(Slot.WAITING), s -> s.returns(0))
                .or(Freedom.UNSPECIFIED, s -> s.of(other).is(Slot.WAITING), s -> s.returns(1));
        return oneOf(Code.test("t" + other + ".isAlive()", s -> isAlive(s.of(other))),
                Code.call("r = t" + other + ".getState().name().endsWith(\"WAITING\") ? 1 : 0", isWaiting),
                Code.number("Thread.interrupted() ? 1 : 0", s -> s.getAndSet(Slot.INTERRUPTED, 0)));
    }

    private static boolean isAlive(State thread) {
        return thread.is(Slot.STARTED) && !thread.is(Slot.ENDED);
    }

    private Code threadOperation() {
        int other = otherThread();
        var spin =
                Step.when(s -> s.is(Slot.X), s -> s.returns(1)).or(Freedom.SPIN, s -> !s.is(Slot.X), s -> s.returns(0));
        return oneOf(observation(), access().then(observation()),
                Acquisition.ofEvent(s -> !isAlive(s.of(other)), _ -> 1).interruptible("t" + other + ".join()"),
                Acquisition.ofEvent(_ -> false, _ -> 1).timed("Thread.sleep(1); r = 0"),
                Code.call("for (int i = 0; i < %d && x == 0; i++) Thread.%s(); r = x == 0 ? 0 : 1".formatted(
                        oneOf(1, 2, 10),
                        oneOf("yield", "onSpinWait")), spin));
    }
}

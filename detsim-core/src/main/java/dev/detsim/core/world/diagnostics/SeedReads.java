package dev.detsim.core.world.diagnostics;

import dev.detsim.core.process.RealMode;
import dev.detsim.core.random.Seed;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.SurveyResult;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records which of the values that follow from the seed a program has seen. The run's {@link Seed} reports each value that it gives out.
 *
 * <p>The seed also chooses delays and the speeds of nodes and disks. A program with one thread can notice those only through a clock.
 * JUnit reads clocks and hash codes in every run, and its results do not depend on them. Such a read counts only if other code is on the stack.
 */
public final class SeedReads implements Seed.Recorder {
    private static final StackWalker STACK =
            StackWalker.getInstance(Set.of(Option.SHOW_HIDDEN_FRAMES, Option.RETAIN_CLASS_REFERENCE));

    private final boolean isEnabled;
    private final Threads threads;
    private final Set<SeedInput> inputs = EnumSet.noneOf(SeedInput.class);
    private @Nullable SimThread main;
    /** The initial state of the main thread's {@code ThreadLocalRandom}, whose use calls no hook. */
    private long localRandom;

    SeedReads(boolean isEnabled, Threads threads) {
        this.isEnabled = isEnabled;
        this.threads = threads;
        if (isEnabled) {
            threads.seed.recordTo(this);
        }
    }

    @Override
    public void read(SeedInput input, @Nullable Class<?> hashed) {
        switch (input) {
            case CLOCK, MACHINE -> addUnlessOfJUnit(input);
            case HASH_ORDER -> addHash(hashed);
            case THREADS, RANDOM, IO -> add(input);
        }
    }

    /** Notes an input that counts whichever code uses it. */
    public void add(SeedInput input) {
        if (isNew(input)) {
            inputs.add(input);
        }
    }

    /** Notes an input, unless JUnit uses it for itself. */
    public void addUnlessOfJUnit(SeedInput input) {
        if (isNew(input) && RealMode.get(SeedReads::hasProgramOnStack)) {
            inputs.add(input);
        }
    }

    /**
     * Notes that an object gets its identity hash code. The program could later read that code without a hook, if it has the object.
     * It never gets JUnit's objects, or the streams that the JDK tracks while JUnit reads a jar. Without a type, a set such as
     * {@code Set.of} is listed. JUnit may do that with a test's arguments, but detsim does not.
     */
    private void addHash(@Nullable Class<?> type) {
        if (isNew(SeedInput.HASH_ORDER) && RealMode
                .get(() -> ((type == null || isVisible(type)) && !isCalledByDetsim()) || hasProgramOnStack())) {
            inputs.add(SeedInput.HASH_ORDER);
        }
    }

    /** Notes a new thread. JUnit's own threads only watch for timeouts, or run a test while the main thread waits. */
    public void addThread(SimThread thread) {
        if (isEnabled && main == null) {
            main = thread;
            localRandom = DetsimRandom.stateOf(thread.vehicle());
        } else if (isEnabled) {
            inputs.add(SeedInput.CLOCK);
            threads.world().watchOtherThreads(!threads.world().hasCheckedCodeInOtherThread);
            if (!inputs.contains(SeedInput.THREADS) && RealMode.get(SeedReads::hasProgramOnStack)) {
                inputs.add(SeedInput.THREADS);
            }
        }
    }

    /** A shared class initializer sees the same values under every seed. */
    private boolean isNew(SeedInput input) {
        if (!isEnabled || inputs.contains(input)) {
            return false;
        }
        SimThread running = threads.running();
        return running == null || running.initializer() == null;
    }

    private static boolean isVisible(Class<?> type) {
        return DetsimOrigin.isJdk(type) ? !AutoCloseable.class.isAssignableFrom(type) : !isOfJUnit(type);
    }

    /** Returns whether the innermost caller outside the JDK and the simulator is detsim's engine. */
    private static boolean isCalledByDetsim() {
        return STACK.walk(frames -> frames.map(StackFrame::getDeclaringClass).filter(type -> !DetsimOrigin.isJdk(type))
                .map(Class::getName).dropWhile(name -> name.startsWith("dev.detsim.core.")).limit(1)
                .allMatch(ProgramFrames::isDetsim));
    }

    private static boolean hasProgramOnStack() {
        return STACK.walk(frames -> frames.map(StackFrame::getDeclaringClass)
                .anyMatch(type -> !DetsimOrigin.isJdk(type) && !isOfJUnit(type)));
    }

    /** JUnit 4's rules and parallel runners hand times and threads to the test. */
    private static boolean isOfJUnit(Class<?> type) {
        String name = type.getName();
        return name.startsWith("org.junit.")
                ? !name.startsWith("org.junit.rules.") && !name.startsWith("org.junit.experimental.")
                : name.startsWith("dev.detsim.") && ProgramFrames.isDetsim(name);
    }

    /** Returns the result of a run that has ended; empty unless its options have asked for a survey. */
    public Optional<SurveyResult> result() {
        if (main != null && DetsimRandom.stateOf(main.vehicle()) != localRandom) {
            inputs.add(SeedInput.RANDOM);
        }
        if (!isEnabled) {
            return Optional.empty();
        }
        boolean mayShareData = inputs.contains(SeedInput.THREADS)
                && (threads.world().hasCheckedCodeInOtherThread || DetsimAccessPoints.level.equals("off"));
        return Optional.of(new SurveyResult(EnumSet.copyOf(inputs), mayShareData, threads.world().realModeNanos));
    }
}

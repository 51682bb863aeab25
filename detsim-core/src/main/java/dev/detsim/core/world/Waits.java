package dev.detsim.core.world;

import dev.detsim.core.schedule.Turns;
import dev.detsim.core.schedule.WakeUps;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a world decides about the waits of its threads. */
final class Waits extends DetsimWaits {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    /** What lies between the code that waits and this class. */
    private static final Pattern BELOW = Pattern.compile(
            "java\\.lang\\.(Object|VirtualThread|System\\$1|Detsim.*)|java\\.util\\.concurrent\\.locks\\.LockSupport|"
                    + "java\\.util\\.concurrent\\.locks\\.\\w+\\$ConditionObject|"
                    + Waits.class.getName());
    private static final ClassValue<Role> ROLES = new ClassValue<>() {
        @Override
        protected Role computeValue(Class<?> type) {
            String name = type.getName();
            boolean isOther =
                    DetsimOrigin.isJdk(type) || DetsimOrigin.isSimulator(name) || DetsimOrigin.isWorkload(name);
            return BELOW.matcher(name).matches() ? Role.BELOW : isOther ? Role.OTHER : Role.PROGRAM;
        }
    };

    /** What a frame on the stack of a waiting thread belongs to. */
    private enum Role {
        BELOW, PROGRAM, OTHER
    }

    /** Selects the frame that has called the wait. */
    private record Caller() implements DetsimFrames.Unfiltered<Optional<StackFrame>> {
        @Override
        public Optional<StackFrame> apply(Stream<StackFrame> frames) {
            return frames.filter(frame -> ROLES.get(frame.getDeclaringClass()) != Role.BELOW).findFirst();
        }
    }

    private final Threads threads;
    private final Turns turns;
    private final EventLog events;
    private final WakeUps wakeUps;
    private final BooleanSupplier isPastCut;

    Waits(Threads threads, Turns turns, EventLog events, WakeUps wakeUps, BooleanSupplier isPastCut) {
        super(wakeUps.any());
        this.isPastCut = isPastCut;
        this.threads = threads;
        this.turns = turns;
        this.events = events;
        this.wakeUps = wakeUps;
    }

    @Override
    public boolean blocksCarrier(boolean on) {
        SimThread t = threads.running();
        return t != null && turns.blocksCarrier(t.state, on);
    }

    /** The waits of the program alone: those of the JDK have a loop around them, and turns of it would only take time. */
    @Override
    public boolean endsForNoReason() {
        SimThread t = threads.running();
        if (t == null || t.dead || !t.makesRoom() || isPastCut.getAsBoolean() || !wakeUps.isDue() || t.awaitsDevice) {
            return false;
        }
        Optional<StackFrame> waiting = waiting();
        waiting.ifPresent(frame -> events.add(Kind.WAKE_UP, t.process.host().name(),
                () -> "has a spurious wakeup at " + Location.brief(frame.toStackTraceElement())));
        return waiting.isPresent();
    }

    /** The frame of the program that waits, or nothing if it is one of the JDK, or of a device. */
    private static Optional<StackFrame> waiting() {
        DetsimMode.enterReal();
        try {
            return STACK.walk(new Caller()).filter(frame -> ROLES.get(frame.getDeclaringClass()) == Role.PROGRAM);
        } finally {
            DetsimMode.exitReal();
        }
    }
}

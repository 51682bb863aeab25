package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Program;
import java.util.List;

/**
 * A mistake and its corrected twin.
 *
 * @param name  what the mistake is
 * @param wrong the program with it
 * @param right the program without it
 */
public record Mistake(String name, Program wrong, Program right) {
    /** All of them. */
    public static final List<Mistake> ALL = List.of(
            of("lost update", LostUpdate::wrong, LostUpdate::right),
            of("lazy value made twice", LazyValue::wrong, LazyValue::right),
            of("publication before construction", EarlyPublication::wrong, EarlyPublication::right),
            of("volatile++", VolatileIncrement::wrong, VolatileIncrement::right),
            of("two atomic calls for one", CompoundAtomics::wrong, CompoundAtomics::right),
            of("check-then-act on a concurrent map", CheckThenAct::wrong, CheckThenAct::right),
            of("double-checked locking, filled too late", DoubleCheckedLocking::wrong, DoubleCheckedLocking::right),
            of("lock order, monitors", LockOrderOfMonitors::wrong, LockOrderOfMonitors::right),
            of("lock order, locks", LockOrder::wrong, LockOrder::right),
            of("wrong lock", WrongLock::wrong, WrongLock::right),
            of("missed signal", MissedSignal::wrong, MissedSignal::right),
            of("notify for notifyAll", NotifyForNotifyAll::wrong, NotifyForNotifyAll::right),
            of("if for while around wait", IfForWhile::wrong, IfForWhile::right),
            of("iteration while another adds", IterationWhileAdding::wrong, IterationWhileAdding::right),
            of("interrupt swallowed", SwallowedInterrupt::wrong, SwallowedInterrupt::right),
            of("permit leaked on error", LeakedPermit::wrong, LeakedPermit::right),
            of("future completed twice", CompletedTwice::wrong, CompletedTwice::right),
            of("timer against cancel", TimerAgainstCancel::wrong, TimerAgainstCancel::right),
            of("ready before the result", ReadyTooEarly::wrong, ReadyTooEarly::right),
            of("pool that waits for itself", PoolWaitsForItself::wrong, PoolWaitsForItself::right));

    private static Mistake of(String name, Program wrong, Program right) {
        return new Mistake(name, wrong, right);
    }

    @Override
    public String toString() {
        return name;
    }
}

package dev.detsim.core.world.handling;

import dev.detsim.core.process.RealMode;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.TestLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Pauses the test after a call in the background, to see whether its {@link BackgroundWork} goes on. In the <em>control run</em> that call
 * succeeds. Only work that goes on there is watched in the cases.
 */
final class WorkWatch {
    /** The time that a listener gets before each call of the test in its control run, and the maximum number of those pauses. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MOST_TURNS = 1_000;

    final Listeners listeners = new Listeners();

    private final MainCode code;
    private final Threads threads;
    private final Clock clock;
    private final ErrorTiming timing;
    private final TestLog tests;
    /** Turns the reports of the main code's methods on or off. */
    private final Consumer<Boolean> follows;
    private Optional<BackgroundWork> work = Optional.empty();
    private int turnsLeft;
    private List<String> keys = List.of();

    WorkWatch(MainCode code, Threads threads, Clock clock, ErrorTiming timing, TestLog tests,
            Consumer<Boolean> follows) {
        this.code = code;
        this.threads = threads;
        this.clock = clock;
        this.timing = timing;
        this.tests = tests;
        this.follows = follows;
    }

    Optional<BackgroundWork> work() {
        return work;
    }

    /** Returns the hashes of the keys with which a control run says what has gone on. */
    List<String> keys() {
        return keys.stream().map(Verdicts::hash).toList();
    }

    private BackgroundWork start(ErrorPath call) {
        work = Optional.of(new BackgroundWork(code, threads, clock, call, listeners));
        follows.accept(true);
        return work.get();
    }

    /** Starts to watch in a control run, which ends as soon as the answer is known. Call it in real mode. */
    void startControl(ErrorPath call) {
        var own = start(call);
        if (own.isOfListener()) {
            turnsLeft = MOST_TURNS;
            return;
        }
        timing.pauseTest(call, () -> {
            if (own.isOver(true)) {
                endControl(own.keys());
            }
            return !own.isOver(true);
        });
    }

    /** Lets a listener in a control run show whether it accepts again, before the test may close it. This can pause the running thread. */
    void testGoesOn() {
        if (turnsLeft > 0 && RealMode.get(work.orElseThrow()::hasServed)) {
            turnsLeft--;
            var _ = timing.pause(TURN_NANOS);
            var found = RealMode.get(work.orElseThrow()::keys);
            if (!found.isEmpty()) {
                turnsLeft = 0;
                endControl(found);
            }
        }
    }

    private void endControl(List<String> found) {
        keys = found;
        tests.endRun(new AssertionError("the control run has ended"));
    }

    /** Starts to watch in a run with a fault. Call it in real mode. */
    void startCase(ErrorPath call, BooleanSupplier isFaultInForce) {
        var own = start(call);
        timing.pauseTest(call, () -> {
            if (isFaultInForce.getAsBoolean()) {
                own.isDisturbed();
            } else if (own.goesOn()) {
                follows.accept(false);
                return false;
            } else if (own.isOver(false)) {
                own.stopped();
                return false;
            }
            return true;
        });
    }
}

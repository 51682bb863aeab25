package dev.detsim.core.world.handling;

import dev.detsim.Fault;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.injection.Effects;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Decides how long an error lasts, and pauses the test so that the main code can react to it. */
final class ErrorTiming {
    /** The time for which a lasting error lasts, as in the search by call site. */
    static final long LASTING_NANOS = TimeUnit.MILLISECONDS.toNanos(2_400);
    /** The time after which it ends even if a client still retries. Kafka's producer gives up after 120 s. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(130);
    /** The time for which the test waits after an error in the background, and again after its end. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MainCode code;
    private final Threads threads;
    private final Clock clock;
    private final Stepper stepper;
    private final Effects effects;

    ErrorTiming(MainCode code, Threads threads, Clock clock, Stepper stepper, Effects effects) {
        this.code = code;
        this.threads = threads;
        this.clock = clock;
        this.stepper = stepper;
        this.effects = effects;
    }

    /** Ends a lasting error once {@code goesOn} is false, which is asked at intervals. */
    void endLater(Fault injected, ErrorPath path, BooleanSupplier goesOn) {
        var _ = clock.after(LASTING_NANOS, () -> {
            if (!effects.errors.isEmpty() && clock.now() - path.nanos < LONGEST_NANOS && goesOn.getAsBoolean()) {
                endLater(injected, path, goesOn);
            } else {
                injected.close();
            }
        });
    }

    /**
     * Pauses the test, and again for as long as {@code goesOn} is true. A test that expects success would tear everything down before a
     * background thread has shown its reaction.
     */
    @SuppressWarnings("ReferenceEquality")
    void pauseTest(ErrorPath path, BooleanSupplier goesOn) {
        pause(threads.list().stream()
                .filter(other -> other != path.thread && (other.number == 0 || code.of(other).isDriver())).toList(),
                goesOn);
    }

    private void pause(List<SimThread> drivers, BooleanSupplier goesOn) {
        drivers.forEach(driver -> stepper.turns.delay(driver.state, PAUSE_NANOS));
        var _ = clock.after(PAUSE_NANOS - 1, () -> {
            if (goesOn.getAsBoolean()) {
                pause(drivers, goesOn);
            }
        });
    }

    /** Pauses all other threads until a wait that begins now has timed out. */
    @SuppressWarnings("ReferenceEquality")
    void pauseOthers(SimThread waiting, long timeoutNanos) {
        long nanos = timeoutNanos + timeoutNanos / 64 + TimeUnit.MILLISECONDS.toNanos(1);
        var others = threads.list().stream().filter(other -> other != waiting).toList();
        others.forEach(other -> stepper.turns.delay(other.state, nanos));
        var _ = clock.after(nanos - 1, () -> others.forEach(other -> other.state.holdUp(0)));
    }

    /** Pauses the running thread, and returns whether it could be paused. */
    boolean pause(long nanos) {
        long end = clock.now() + nanos;
        effects.pauseUntil(end);
        return clock.now() >= end;
    }

    /** Pauses the running thread until the error has ended. */
    void awaitEndOfError() {
        for (long waited = 0; !effects.errors.isEmpty() && waited < LONGEST_NANOS; waited += LASTING_NANOS) {
            var _ = pause(LASTING_NANOS);
        }
        effects.errors.clear();
    }

    /** Pauses the running thread for as long as something is open, but at most for {@link #PAUSE_NANOS}. */
    void settle(BooleanSupplier isOpen) {
        long start = clock.now();
        for (long wait = PAUSE_NANOS >> 6; isOpen.getAsBoolean() && wait <= PAUSE_NANOS; wait <<= 2) {
            effects.pauseUntil(start + wait);
        }
    }
}

package dev.detsim.core.fault;

import dev.detsim.Fault;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.time.Clock;
import dev.detsim.core.world.injection.Effects;
import java.util.concurrent.TimeUnit;

/** Keeps the packets that a steady delay has caught from arriving after the faults have ended. Times are in virtual nanoseconds. */
final class SteadyDelays {
    private final Clock clock;
    private final Effects effects;
    private long lastArrival;

    SteadyDelays(Clock clock, Effects effects) {
        this.clock = clock;
        this.effects = effects;
    }

    /** Records a steady delay that begins now, until the result is closed. */
    Fault begins(FaultEvent delay, long duration) {
        long end = clock.now() + Math.min(duration, Long.MAX_VALUE - clock.now());
        long nanos = TimeUnit.MILLISECONDS.toNanos(delay.strength());
        effects.outages.delayBegins(duration);
        return () -> lastArrival = Math.max(lastArrival, Math.min(clock.now() + nanos, end));
    }

    /** Makes the running thread wait for the packets of the delays that have ended early. The test keeps the time that it would have had. */
    void awaitPackets() {
        effects.outages.addToLimit(Math.max(0, lastArrival - clock.now()));
        effects.pauseUntil(lastArrival);
    }
}

package dev.detsim.core.schedule;

import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Point;
import org.jspecify.annotations.Nullable;

/**
 * Every ready thread is equally likely; but with {@link SearchStrategy#YOUNGEST_FIRST}, the youngest goes first half of the time, so that one
 * comes in while many older ones are in the middle of something. At a scheduling point others run with a probability that depends
 * on its kind. Which accesses are points at all, {@link AccessRate} has drawn: there others run always.
 */
final class RandomStrategy implements Strategy {
    /** The number of switches in 64 scheduling points with an effect on a device. */
    private static final int DEVICE = 16;
    private final SwitchRates rates;
    private final Draws draws;
    private final Draws carriers;
    /** Each carrier of the JDK looks for work where it found some last: a virtual thread that yields often gets it again, for ever. */
    private final boolean yieldsInVain;
    private final boolean prefersYoung;

    /** Draws threads from {@code draws}, and those that get a carrier from {@code carriers}. */
    RandomStrategy(SwitchRates rates, Draws draws, Draws carriers, boolean prefersYoung) {
        this.rates = rates;
        this.draws = draws;
        this.carriers = carriers;
        yieldsInVain = carriers.chance(0.25);
        this.prefersYoung = prefersYoung;
    }

    @Override
    public @Nullable ThreadState next(ReadySet ready, @Nullable ThreadState running) {
        if (running != null && running.at == Point.ACCESS) {
            return null;
        }
        if (running != null) {
            return draws.below(SwitchRates.OF) < share(running.at) ? null : running;
        }
        return ready.size() == 1 ? ready.get(0) : oneOf(ready);
    }

    @Override
    public ThreadState mounted(ReadySet queue, @Nullable ThreadState yielding) {
        if (yielding != null && yieldsInVain) {
            return yielding;
        }
        return queue.size() == 1 ? queue.get(0) : queue.get(carriers.below(queue.size()));
    }

    private ThreadState oneOf(ReadySet ready) {
        return prefersYoung && draws.chance(0.5) ? youngest(ready) : ready.get(draws.below(ready.size()));
    }

    private static ThreadState youngest(ReadySet ready) {
        ThreadState youngest = ready.get(0);
        for (int i = 1; i < ready.size(); i++) {
            youngest = ready.get(i).number > youngest.number ? ready.get(i) : youngest;
        }
        return youngest;
    }

    private int share(Point at) {
        return switch (at) {
            case NETWORK, DISK -> DEVICE;
            case START -> rates.starts();
            default -> rates.others();
        };
    }
}

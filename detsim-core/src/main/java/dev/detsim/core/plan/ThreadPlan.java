package dev.detsim.core.plan;

import dev.detsim.Delays;
import java.util.List;
import java.util.Optional;

/**
 * What decides when threads run, as far as it is not left to the seed.
 *
 * @param switches how often they are switched that could go on
 * @param speeds   how fast nodes are; the seed draws it for those that are missing
 * @param often    how often threads are held up, unless it is listed when
 * @param holdUps  when threads are held up
 * @param turns    who runs when; when these are over, or where the named thread cannot run, the seed draws
 * @param isCalm   whether the seed draws nothing of that: threads go on until they wait, unless they are held up
 * @param variant  selects one of the seed's schedules; 0 for that of a sweep. Shrinking tries others
 * @param cut      the step from which none of the above applies
 */
public record ThreadPlan(Optional<SwitchRates> switches, List<NodeSpeed> speeds, Delays often,
        Optional<List<Delay>> holdUps, Optional<List<Turn>> turns, boolean isCalm, int variant, Optional<Cut> cut) {
    /** All is drawn. */
    public static final ThreadPlan DRAWN =
            new ThreadPlan(Optional.empty(), List.of(), Delays.RANDOM, Optional.empty(), Optional.empty());

    /** Creates a plan without a cut. */
    public ThreadPlan(Optional<SwitchRates> switches, List<NodeSpeed> speeds, Delays often,
            Optional<List<Delay>> holdUps, Optional<List<Turn>> turns, boolean isCalm, int variant) {
        this(switches, speeds, often, holdUps, turns, isCalm, variant, Optional.empty());
    }

    /** One whose turns are listed, or drawn. */
    public ThreadPlan(Optional<SwitchRates> switches, List<NodeSpeed> speeds, Delays often,
            Optional<List<Delay>> holdUps, Optional<List<Turn>> turns) {
        this(switches, speeds, often, holdUps, turns, false);
    }

    /** One with the seed's first schedule. */
    public ThreadPlan(Optional<SwitchRates> switches, List<NodeSpeed> speeds, Delays often,
            Optional<List<Delay>> holdUps, Optional<List<Turn>> turns, boolean isCalm) {
        this(switches, speeds, often, holdUps, turns, isCalm, 0);
    }

    /** The same with threads that are held up as often as this says. */
    public ThreadPlan heldUp(Delays often) {
        return new ThreadPlan(switches, speeds, often, holdUps, turns, isCalm, variant, cut);
    }

    /** Returns a copy with these delays; with none listed, the seed chooses them. */
    public ThreadPlan delayed(Optional<List<Delay>> delays) {
        return new ThreadPlan(switches, speeds, often, delays, turns, isCalm, variant, cut);
    }

    /** Returns a copy with this cut, or without one. */
    public ThreadPlan withCut(Optional<Cut> other) {
        return new ThreadPlan(switches, speeds, often, holdUps, turns, isCalm, variant, other);
    }

    /** Returns a copy that has no cut, lists no turns, and leaves them to this variant of the seed's schedule. */
    public ThreadPlan withVariant(int number) {
        return new ThreadPlan(switches, speeds, often, holdUps, Optional.empty(), isCalm, number);
    }
}

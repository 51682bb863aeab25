package dev.detsim.runner.run;

import dev.detsim.RunResult;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * How a sweep differs from one that runs all of its seeds until its deadline.
 *
 * @param isEnough  ends the sweep early
 * @param needsMore keeps it running in spite of {@code isEnough} and the deadline
 * @param observer  gets each run in order, before the baseline is applied
 */
public record SeedRules(Predicate<Tally> isEnough, Predicate<Tally> needsMore, Consumer<RunResult> observer) {
    /** The rules that change nothing. */
    public static final SeedRules NONE = until(_ -> false);

    /** Returns rules that only end a sweep early. */
    public static SeedRules until(Predicate<Tally> isEnough) {
        return new SeedRules(isEnough, _ -> false, _ -> {});
    }

    /** Returns a copy with another reason to end early. */
    public SeedRules endingIf(Predicate<Tally> enough) {
        return new SeedRules(isEnough.or(enough), needsMore, observer);
    }

    /** Returns a copy with another reason to keep running. */
    public SeedRules needing(Predicate<Tally> more) {
        return new SeedRules(isEnough, needsMore.or(more), observer);
    }

    /** Returns a copy with another observer. */
    public SeedRules observedBy(Consumer<RunResult> other) {
        return new SeedRules(isEnough, needsMore, observer.andThen(other));
    }
}

package dev.detsim.runner.explain;

import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Reduction;
import java.util.Optional;

/** Finds the racing accesses behind the failure of a plain test, which identify its cause and the delay that matters. It bisects at most once. */
final class RaceSearch {
    private final TriggerSearch search;
    private final boolean isWanted;
    private Optional<RacingPair> pair = Optional.empty();
    private boolean hasBisected;

    /** Creates a search that finds nothing unless it {@code isWanted}. */
    RaceSearch(TriggerSearch search, boolean isWanted) {
        this.search = search;
        this.isWanted = isWanted;
    }

    /** Bisects the seed's own run, unless the result is known. */
    Optional<RacingPair> bisect() {
        if (isWanted && !hasBisected) {
            hasBisected = true;
            pair = search.race();
        }
        return pair;
    }

    /** Takes the race from a trigger, or bisects if there is a sign of one. If the trigger has a fault, a race is only a part of the cause. */
    Optional<RacingPair> complete(Optional<Reduction> trigger, Optional<Diagnosis> diagnosis) {
        var found = trigger.flatMap(minimal -> minimal.cause().pair());
        if (trigger.filter(minimal -> !minimal.faults().isEmpty()).isPresent()) {
            pair = Optional.empty();
        } else if (isWanted && found.filter(RacingPair::isExact).isPresent()) {
            pair = found;
        } else if (found.isPresent() || diagnosis.map(Diagnosis::category)
                .filter(category -> category == Category.DELAY || category == Category.THREAD_SWITCH).isPresent()) {
            return bisect();
        }
        return pair;
    }
}

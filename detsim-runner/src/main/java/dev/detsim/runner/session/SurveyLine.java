package dev.detsim.runner.session;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The line that follows the survey, with the estimate of the rest.
 *
 * @param classes     the first seed of each class
 * @param seedNanos   the expected time of the other seeds and the race detector; infinite if the classes have searches of their own, or if a
 *                    budget has left no time to measure it
 * @param searchNanos the expected time of the search of error handling
 */
record SurveyLine(List<FirstSeeds> classes, Duration took, double seedNanos, double searchNanos) {
    /** Returns the line, given what is left of a budget. */
    String text(Optional<Duration> budget) {
        long complete = classes.stream().filter(FirstSeeds::areAllAlike).count();
        long concurrent =
                classes.stream().filter(first -> first.survey().isPresent() && !first.startsNoThread()).count();
        return "detsim: ran %s once in %s: %s with threads, %s without need of more seeds. %s".formatted(
                Figures.count(classes.size(), "class", "classes"), Progress.roughly(took.toNanos()),
                Figures.count(concurrent), Figures.count(complete), estimate(budget));
    }

    private String estimate(Optional<Duration> budget) {
        double all = seedNanos + searchNanos;
        if (budget.filter(left -> (double) left.toNanos() < all).isPresent()) {
            return "The rest gets the remaining %s of detsim.budget"
                    .formatted(Progress.roughly(budget.get().toNanos()));
        } else if (Double.isInfinite(all)) {
            return "The searches of each class follow";
        }
        return "The rest takes about " + Progress.roughly((long) all) + (searchNanos == 0 ? ""
                : ", of which the search of error handling takes " + Progress.roughly((long) searchNanos));
    }
}

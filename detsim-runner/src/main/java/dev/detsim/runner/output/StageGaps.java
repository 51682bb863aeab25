package dev.detsim.runner.output;

import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.StageGap;
import dev.detsim.runner.explain.shrink.Reduction;
import java.util.Optional;

/** The lines of a failure report that name the stages which are incomplete. */
final class StageGaps {
    private StageGaps() {
    }

    /** Returns one line for each gap that no other line of the report explains. */
    static Optional<String> lines(Explanation explanation) {
        return explanation.gaps().stream().filter(gap -> !isToldElsewhere(gap, explanation))
                .map(gap -> "Incomplete stage: %s, because %s".formatted(gap.stage(), gap.text()))
                .reduce((first, next) -> first + "\n" + next);
    }

    private static boolean isToldElsewhere(StageGap gap, Explanation explanation) {
        return gap.isSkipped() || switch (gap.stage()) {
            case REPLAY -> gap.isLackOfTime() || (gap.reason() != StageGap.Reason.ERROR
                    && explanation.replay().remark().filter(gap.text()::equals).isPresent());
            case COMPARISON, CLASSIFICATION, SHRINKING, GROUPING -> gap.isLackOfTime();
            // The line of an unfinished trigger already asks for more time.
            case CAUSE -> gap.isLackOfTime() && explanation.trigger().filter(Reduction::isDone).isEmpty();
            case INPUT, DETAILS -> false;
        };
    }
}

package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.Replay;
import dev.detsim.runner.explain.Stage;
import dev.detsim.runner.explain.StageGap;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.finding.TestRecord;
import java.util.List;
import java.util.Optional;

/** Creates explanations without a trigger. */
final class Explained {
    private Explained() {
    }

    /** Returns a failure whose shrinking has found nothing to remove, or was skipped for the replay's remark or its divergence. */
    static Explanation of(Subject test, RunResult first, Replay replay, List<RunResult> others) {
        var skipped = replay.remark()
                .or(() -> replay.run().filter(run -> !first.isSameAs(run)).map(_ -> "no fresh JVM reproduced the run"));
        return new Explanation(new Failure(test, first, others, Optional.empty()), TestRecord.WHOLE, replay,
                Optional.empty(),
                Optional.empty(), Optional.empty(),
                skipped.map(reason -> new StageGap(Stage.SHRINKING, StageGap.Reason.SKIPPED, reason)).stream().toList(),
                Optional.empty(), Rarity.UNKNOWN);
    }
}

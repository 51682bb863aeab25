package dev.detsim.runner.explain;

import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Reducer;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.explain.shrink.Shrunk;
import java.util.Optional;

/**
 * Connects the algorithms of the package {@code shrink} to the experiments on one test.
 *
 * @param replayed gives the plan of a simulation, and the fields whose writes are recorded
 */
record TriggerSearch(FailedTest test, Experiments experiments, Replayer.Replayed replayed) {
    private static final String PASSES = "the plan of the run did not fail in the same way";

    /** A minimal trigger, and the search that can add its cause. */
    record Found(Reduction trigger, Shrunk search) {
    }

    /** Returns the minimal trigger; empty if the run has nothing to remove. */
    Optional<Found> shrink() {
        var stages = experiments.stages();
        var failed = test.isPlain() ? ownRun() : new Experiments.Planned(test.run(), replayed.plan());
        if (!Reducer.canReduce(failed.run(), failed.plan())) {
            return Optional.empty();
        }
        var _ = stages.requireTime();
        test.trial().say("shrinking seed %d to a minimal trigger".formatted(failed.run().seed()));
        var shorter = new EpisodeSkipper(test, experiments).skipEarlier(failed)
                .flatMap(run -> reducer().shrink(run.run(), run.plan()));
        var shrunk = shorter.or(() -> reducer().shrink(failed.run(), failed.plan()))
                .orElseThrow(() -> stages.noResult(PASSES));
        stages.useReserve();
        var minimal = shrunk.record().orElseThrow(() -> stages.noResult(PASSES));
        if (!minimal.isDone()) {
            stages.noteUnfinished();
        }
        return Optional.of(new Found(shorter.isPresent() ? minimal.shrunkFrom(failed.plan()) : minimal, shrunk));
    }

    /** Returns a trigger with its cause. */
    Reduction withCause(Found found) {
        var explained = found.search().withCause(found.trigger());
        if (!found.search().isCauseComplete()) {
            experiments.stages().noteUnfinished();
        }
        return explained;
    }

    /** Returns the racing accesses of the seed's own run, which takes far fewer runs than shrinking. */
    Optional<RacingPair> race() {
        return Optional.of(test).filter(_ -> experiments.stages().usedShare() < 1).map(_ -> ownRun())
                .filter(failed -> !failed.plan().isBlank())
                .flatMap(failed -> reducer().raceOf(failed.run(), failed.plan()));
    }

    private Experiments.Planned ownRun() {
        var failed = experiments.runWithPlan(test.subject(), test.options());
        if (!test.failsAlikeIn(failed.run())) {
            throw experiments.stages().noResult("the run that ends with this test did not fail in the same way");
        }
        return failed;
    }

    private Reducer reducer() {
        return new Reducer((plan, recording) -> experiments.run(test.subject(),
                recording.map(own -> test.options().recorded(own.watching(replayed.watch()))).orElse(test.options())
                        .planned(plan)),
                test::endAlike, experiments.stages()::usedShare);
    }
}

package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.DeltaDebugger;
import dev.detsim.runner.common.SharingSubject;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.search.Search;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A failure of a class in a {@link SharedWorld}. As a search, it repeats that seed.
 *
 * @param earlier the classes after which it repeats the run exactly
 * @param tests   the IDs of the failed tests and containers; none if the run has failed as a whole
 */
record SharedFailure(SharingSubject member, List<SharingSubject> earlier, RunResult run, List<String> tests)
        implements
            Search {

    /** Returns a copy with only those tests that the class's own seeds have not failed or refused; empty if they have shown all. */
    Optional<SharedFailure> unseenIn(TestResult alone) {
        if (tests.isEmpty()) {
            return Optional.of(this).filter(_ -> !alone.hasFailed() && alone.refusals().isEmpty());
        }
        var unseen = tests.stream()
                .filter(test -> alone.refusals().stream().noneMatch(refusal -> refusal.appliesTo(test)))
                .filter(test -> !(alone.tests().containsKey(test) ? alone.tests().get(test) : alone.whole()).outcome()
                        .isFailed())
                .toList();
        return Optional.of(new SharedFailure(member, earlier, run, unseen)).filter(_ -> !unseen.isEmpty());
    }

    /**
     * Returns the class after as few others as still show the failure, given a function that runs this seed. It prefers the most recent
     * classes, because a class in between may have repaired what an older one has broken.
     */
    Subject smallest(Function<Subject, RunResult> runner, Deadline deadline) {
        return member.after(earlier.size() == 1 ? earlier
                : DeltaDebugger.minimize(earlier.reversed(), deadline::isOver,
                        some -> !some.isEmpty() && shows(runner.apply(member.after(some.reversed())))).reversed());
    }

    private boolean shows(RunResult other) {
        return tests.isEmpty() ? !Sweep.hasEndedWell(other)
                : tests.stream().allMatch(test -> other.tests().containsKey(test) && Tally.hasFailed(other.of(test)));
    }

    @Override
    public Check check() {
        return Check.TEST_ORDER;
    }

    @Override
    public Coverage run(Runs runs) {
        RunOptions options = runs.trial().plan().options(run.seed()).shown(Printing.NOTHING);
        RunResult again = runs.unclassified(options);
        runs.addSeed(options, again);
        if (!shows(again) && !runs.hasFailed()) {
            runs.record()
                    .fail(Failure.notReplayed("seed %d after %s".formatted(run.seed(), runs.trial().subject().before()),
                            Failure.headline(tests.isEmpty() ? run : run.of(tests.getFirst()))));
        }
        return runs.coverage();
    }
}

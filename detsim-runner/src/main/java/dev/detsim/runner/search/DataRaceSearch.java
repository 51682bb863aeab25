package dev.detsim.runner.search;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.Races;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.RaceNotice;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.sweep.DataRaceError;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Repeats some seeds with the race detector, in another JVM unless this one has its instrumentation. If races fail the test, it also fails when the detector cannot run. */
public final class DataRaceSearch implements Search {
    /** The CPU time of a seed from which the optimizing compiler pays off. */
    private static final Duration LONG_SEED = Duration.ofSeconds(30);
    /** Real time for starting a JVM and running a few seeds. */
    private static final Duration USUAL_TIME = Duration.ofSeconds(5);
    /** It reserves this part of an equal share beyond its expected time, because a sweep can end late. */
    private static final int MARGIN_DIVISOR = 5;

    private final SeedSearch seeds;
    private final boolean isRequested;
    private final RaceBudget budget = new RaceBudget();
    private final RaceSeeds choice;
    /** What has kept the detector from running a seed. */
    private Optional<String> obstacle = Optional.empty();

    /** Creates the check of a sweep. It {@code isRequested} if races fail the test. */
    public DataRaceSearch(SeedSearch seeds, boolean isRequested) {
        this.seeds = seeds;
        this.isRequested = isRequested;
        choice = new RaceSeeds(isRequested, budget);
        seeds.observe(run -> choice.addSwept(run, () -> run.recording().folds().outline().switches()));
    }

    @Override
    public Check check() {
        return Check.RACES;
    }

    /** The first seeds show how much time the advisory race detection needs. */
    @Override
    public Duration reserve(Duration share, TimeShare time) {
        var usual = Collections.min(List.of(share, USUAL_TIME));
        if (isRequested || time.first().runs().isEmpty()) {
            return usual;
        }
        return !time.variety().isConcurrent() || time.first().sharesNoData() ? Duration.ZERO
                : Collections.min(List.of(usual, time.first().detectorTime().plus(share.dividedBy(MARGIN_DIVISOR))));
    }

    @Override
    public Coverage run(Runs runs) {
        var sweep = seeds.swept().orElseThrow();
        var time = runs.context().time();
        boolean isHere = runs.trial().detectsRacesHere();
        // A data race needs two threads that run checked code.
        boolean isAlone = !time.variety().isConcurrent()
                || (time.first().sharesNoData() && choice.takesOnlyFirst(sweep.trial().plan().seeds().count()));
        if (!isRequested && (isAlone || runs.isOver())) {
            return runs.coverage();
        } else if (!isRequested && ((!isHere && !time.allowsNewJvm(time.limits().overrun().get()))
                || runs.deadline().remaining().compareTo(time.first().warmTime()) < 0)) {
            return new Coverage(check(), StopReason.OUT_OF_TIME, 0, Optional.empty());
        }
        try {
            return runs.trial().subject().whyNotForkable().filter(_ -> !isHere).or(() -> search(runs, sweep))
                    .map(why -> didNotRun(why, runs))
                    .orElseGet(() -> runs.coverage().leavingOut(leftOut()));
        } catch (RuntimeException e) {
            return endedBy(e, runs);
        }
    }

    private Stream<String> leftOut() {
        var accesses =
                Stream.of("repeated accesses: the detector recorded %d%% of all. To record all, set detsim.races=fail"
                        .formatted(budget.recordedPercent())).filter(_ -> budget.recordedPercent() < 100);
        var others =
                Stream.of("further seeds, which cost too much for this sweep. To check more, set detsim.races=fail")
                        .filter(_ -> choice.isCutShort());
        return Stream.concat(accesses, others);
    }

    private Coverage didNotRun(String why, Runs runs) {
        String text = "data race detection did not run: " + why;
        if (isRequested) {
            runs.record().fail(new AssertionFailedError(text));
        }
        return runs.coverage(StopReason.NOT_RUN, text);
    }

    /** An error of detsim fails only a test that has asked for the check. A JVM that cannot run the test refuses the first seed. */
    private Coverage endedBy(RuntimeException error, Runs runs) {
        runs.trial().warn("data race detection has ended with this error:");
        error.printStackTrace(runs.trial().around().console().err());
        if (error instanceof IllegalStateException && runs.count() == 0 && runs.record().findings().races().isEmpty()) {
            return didNotRun(String.valueOf(error.getMessage()), runs);
        } else if (isRequested) {
            runs.record().fail(new AssertionFailedError("data race detection has failed with " + error, error));
        }
        return runs.coverage(StopReason.ERROR, "detsim failed with " + error);
    }

    /** Returns what has kept the detector from running. */
    private Optional<String> search(Runs runs, SeedSearch.Swept sweep) {
        var trial = sweep.trial();
        long nanosPerSeed = sweep.result().cost().cpuNanos() / Math.max(1, sweep.result().tally().seeds());
        var conditions = nanosPerSeed < LONG_SEED.toNanos() ? Conditions.SEES_RACES_SOON : Conditions.SEES_RACES;
        try (var jvm =
                trial.detectsRacesHere() ? new ThisProcess(trial) : new LazyProcess(() -> runs.jvm(conditions))) {
            var detector = new DetectorRuns(trial, jvm);
            detect(runs, trial, detector);
            RaceNotice.of(trial.subject().spoken(), runs.record().findings().races()).filter(_ -> !isRequested)
                    .ifPresent(trial::print);
            if (Thread.currentThread().isInterrupted() && runs.isOver()) {
                return obstacle;
            }
            // Only the reads of fields can be stale.
            if (obstacle.isEmpty() && runs.record().findings().races().stream().anyMatch(Races::isOfField)
                    && !trial.isSingleSeed()) {
                new StaleReadSearch(runs, trial, detector, Duration.ofNanos(nanosPerSeed))
                        .run(Math.max(isRequested ? 1 : 0, budget.staleSeeds()))
                        .ifPresent(isRequested && runs.hasFailed() ? runs.record()::addEffectOfRaces : trial::print);
            }
            return obstacle;
        } catch (ProcessDied death) {
            return Optional.of(String.valueOf(death.getMessage()));
        }
    }

    /** A seed that ends in a failed assumption may not have reached the threads, so one that each test has passed comes first. */
    private void detect(Runs runs, Trial trial, DetectorRuns detector) throws ProcessDied {
        var planned = trial.plan().seeds();
        var passing = runs.record().evidence().values().stream().flatMapToLong(test -> test.passingSeed().stream());
        var first = LongStream.concat(passing, LongStream.of(planned.at(0))).distinct().boxed().toList();
        var round = first.size() == 1 ? List.of(choice.insteadOf(first.getFirst())) : first;
        int required = round.size();
        while (!round.isEmpty() && examine(runs, trial, detector, round, required)) {
            round = choice.next(planned.count());
            required = choice.belowMinimum(planned.count());
        }
    }

    /** Runs some seeds, and returns whether the search continues. The {@code required} first ones run even after a race or the deadline. */
    private boolean examine(Runs runs, Trial trial, DetectorRuns detector, List<Long> round, int required)
            throws ProcessDied {
        int before = choice.examined();
        var options = round.stream()
                .map(seed -> trial.plan().options(seed).shown(Printing.NOTHING).racing(trial.races())).toList();
        return detector.runAll(options, index -> index < required || !(runs.hasFailed() || runs.isOver()),
                (own, run) -> add(runs, trial, own, run)
                        && (!runs.hasFailed() || choice.examined() - before < required
                                || choice.belowMinimum(trial.plan().seeds().count()) > 0),
                () -> "race detection: %d of %s".formatted(choice.examined(),
                        Figures.count(before + round.size(), "seed")));
    }

    /** Records a run of the detector. Returns false if it has failed, and not for a race. */
    private boolean add(Runs runs, Trial trial, RunOptions options, RunResult run) {
        choice.addExamined(run, run.recording().evidence().sharing());
        run.races().forEach(runs.record().findings()::add);
        var outcome = runs.classify(options, run);
        if (outcome.hasFailed() && !(outcome.run().failure().orElse(null) instanceof DataRaceError)) {
            obstacle = repeatAsUsual(runs, trial, options, outcome.run());
            return false;
        }
        runs.addSeed(options, run);
        return true;
    }

    /** The test has not asked for the detector's JVM, which is slower, lacks the state of the usual one, and computes some caches twice. */
    private static Optional<String> repeatAsUsual(Runs runs, Trial trial, RunOptions racing, RunResult failed) {
        var usual = trial.plan().options(failed.seed()).shown(Printing.NOTHING);
        var outcome = runs.run(usual, 0, _ -> new Occurrence.Seed(usual.plan()));
        if (outcome.hasFailed()) {
            return Optional.empty();
        }
        var recomputed = failed.recording().evidence().recomputed().stream()
                .map(cache -> new Race(failed.seed(), cache.field(),
                        new Race.Access(cache.writer(), cache.writePlace(), true),
                        new Race.Access(cache.reader(), cache.readPlace(), false)))
                .toList();
        if (recomputed.isEmpty()) {
            return Optional.of("seed %d fails only in the detector's JVM: %s".formatted(failed.seed(),
                    Failure.headline(failed)));
        }
        // A cache whose second computation fails the test is not harmless.
        var races = failed.races().isEmpty() ? recomputed : failed.races();
        races.forEach(runs.record().findings()::add);
        runs.addSeed(racing, outcome.run().withRaces(races));
        return Optional.empty();
    }
}

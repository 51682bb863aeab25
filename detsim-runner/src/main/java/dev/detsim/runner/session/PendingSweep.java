package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.SurveyRequest;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.SiteCoverage;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.jvm.Outlines;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.jvm.launch.Interrupts;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.Overruns;
import dev.detsim.runner.run.Progress;
import dev.detsim.runner.run.RunTarget;
import dev.detsim.runner.run.SeedReuse;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.run.Variety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A subject that waits for its turn. It runs its first seeds, but leaves judging them to its session. */
final class PendingSweep implements TimeBudget.Claim {
    /** Maximum number of events that the outline of a waiting result keeps, if the determinism check will compare it. */
    private static final int COMPARED_EVENTS = 1 << 14;
    /** The same for a plain class without that check. A suite can have thousands. */
    private static final int KEPT_EVENTS = 1 << 8;

    private final Supplier<Setup> setUp;
    private final SeedProcesses jvms;
    private final Optional<SurveyRequest> survey;
    private final Optional<Consumer<Occurrence>> onFailure;
    private Variety variety = new Variety();
    private @Nullable Trial trial;
    private Consumer<RunResult> announcer = _ -> {};
    private FirstSeeds first = FirstSeeds.NONE;
    private HandlingSurvey calls = HandlingSurvey.NONE;
    /** The number of seeds after the first that have a result from an earlier build. */
    private int reusable;
    private boolean hasEnded;

    /**
     * Creates a sweep that has not started.
     *
     * @param survey  makes its first two batches single seeds, of which the first surveys the subject
     * @param onFailure gets each failure before it is printed; empty if failures and their output are not shown, because other runs will repeat them
     */
    PendingSweep(Supplier<Setup> setUp, SeedProcesses jvms, Optional<SurveyRequest> survey,
            Optional<Consumer<Occurrence>> onFailure) {
        this.setUp = setUp;
        this.jvms = jvms;
        this.survey = survey;
        this.onFailure = onFailure;
    }

    /** Returns the sweep of a class that has had these seeds in this sweep's worlds. */
    PendingSweep part(FirstSeeds seeds) {
        var part = new PendingSweep(setUp, jvms, survey, Optional.empty());
        part.variety = variety;
        part.trial = trial;
        part.first = seeds;
        part.hasEnded = true;
        return part;
    }

    @Override
    public void runBatch(Deadline deadline) {
        try (var interrupts = Interrupts.suspend()) {
            if (trial == null) {
                var setup = setUp.get();
                trial = setup.trial();
                var log = new LiveLog(setup, List.of(), () -> {});
                announcer = run -> onFailure.ifPresent(action -> log.announceEarly(run, action));
            }
            int width = survey.isPresent() && first.runs().size() < 2 ? 1 : trial.plan().parallel();
            if (seedsLeft() > 0) {
                run(trial, trial.plan().seeds().part(first.runs().size(), Math.min(width, seedsLeft())), deadline);
            }
            interrupts.check();
        } catch (RuntimeException | Error e) {
            first = first.endedBy(e);
            hasEnded = true;
        }
    }

    /** Returns the number of seeds that it still needs. */
    int seedsLeft() {
        return trial == null || hasEnded || first.areAllAlike() ? 0
                : trial.plan().seeds().count() - first.runs().size();
    }

    private void run(Trial own, Seeds seeds, Deadline deadline) {
        var runs = new ArrayList<RunResult>();
        boolean isFirst = first.runs().isEmpty();
        var progress = new Progress(own.subject().spoken(), own.plan().seeds().count(),
                isFirst ? own.settings().output().progress() : Duration.ZERO, own.around().clocks()::nanos,
                own.around().console().err());
        progress.watch(own.plan());
        Worlds.prefixOutput(own.settings().output().nodes() == Settings.NodeOutput.PREFIXED);
        try (var target = new RunTarget(own, jvms, seeds.count())) {
            var sweep = new Sweep(own.plan().with(seeds, Integer.MAX_VALUE), target.clocks(), progress);
            SeedRunner shown = onFailure.isEmpty() && own.settings().output().nodes() == Settings.NodeOutput.OF_FAILURES
                    ? (options, _) -> target.run(options.shown(Printing.NOTHING)) : target.visible();
            var usual = first.coldTime();
            var reuse = new SeedReuse(own);
            var reusing = reuse.around(shown, isFirst);
            SeedRunner limited = (options, body) -> reusing.run(Overruns.limited(
                    survey.filter(_ -> isFirst).map(options::surveying).orElse(options), deadline, usual), body);
            var result = sweep.run(limited, own.body(), new Sweep.Control() {
                @Override
                public Optional<StopReason> stop(Tally soFar) {
                    return Optional.empty();
                }

                @Override
                public RunResult admit(RunResult run) {
                    variety.add(run);
                    announcer.accept(run);
                    calls = isFirst ? run.recording().evidence().handling() : calls;
                    runs.add(kept(own, run));
                    return Overruns.withoutVerdict(run);
                }
            });
            first = first.and(runs, result.cost());
            reusable = isFirst ? reuse.reusable() : reusable;
            // The other tests of a plain class still need their seeds.
            hasEnded = result.failures().stream().anyMatch(run -> run.tests().isEmpty() || Sweep.isHarmful(run));
        }
    }

    /** Returns what is kept of a run. Passing runs of a plain class mostly have equal verdicts, and then share them. */
    private RunResult kept(Trial own, RunResult run) {
        if (survey.isEmpty() || !run.passed() || own.settings().execution().check() > 0
                || own.settings().output().counters()) {
            return Outlines.thinned(run, COMPARED_EVENTS);
        }
        // The race detector chooses its further seeds by their thread switches.
        boolean isCandidate = onFailure.isPresent() && !first.runs().isEmpty() && variety.isConcurrent()
                && own.races().mode() != RaceRules.Mode.OFF;
        var recording = run.recording().thinned(isCandidate ? COMPARED_EVENTS : KEPT_EVENTS)
                .with(run.recording().evidence().onlySurvey())
                .covering(new SiteCoverage(List.of(), List.of(), run.recording().sites().strategy()));
        var tests = first.runs().stream().limit(1).map(RunResult::tests).filter(run.tests()::equals).findAny();
        return run.withRecording(recording).withVerdicts(run.failure(), tests.orElse(run.tests()));
    }

    /** Returns the I/O calls that its survey has listed. */
    HandlingSurvey calls() {
        return calls;
    }

    @Override
    public FirstSeeds first() {
        return first;
    }

    @Override
    public Variety variety() {
        return variety;
    }

    @Override
    public boolean hasSearches() {
        return trial != null && trial.searches().hasAny();
    }

    @Override
    public double neededNanos() {
        if (trial == null) {
            return 0;
        } else if (hasSearches() || trial.settings().execution().check() > 0) {
            return Double.POSITIVE_INFINITY;
        }
        int unknown = Math.max(0, trial.plan().seeds().count() - 1 - reusable);
        return Math.ceilDiv(Math.min(seedsLeft(), unknown), trial.plan().parallel())
                * (double) first.warmTime().toNanos()
                + (unknown == 0 && reusable > 0 ? 0 : (double) timeAfterSeeds(trial).toNanos());
    }

    private Duration timeAfterSeeds(Trial own) {
        if (first.runs().stream().anyMatch(Tally::hasFailed)) {
            return TimeShare.ofReport(own.settings().execution().explain());
        } else if (!variety.isConcurrent() || own.races().mode() == RaceRules.Mode.OFF || first.sharesNoData()
                || first.origin() == FirstSeeds.Origin.BORROWED) {
            return Duration.ZERO;
        }
        return own.detectsRacesHere() ? first.warmTime().multipliedBy(2) : first.detectorTime();
    }
}

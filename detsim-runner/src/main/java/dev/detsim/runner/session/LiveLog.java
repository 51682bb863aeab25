package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.Triggers;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.output.FailureReport;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Controls;
import dev.detsim.runner.run.FindingLog;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.search.Search;
import dev.detsim.runner.sweep.DataRaceError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Prints and saves the findings of a subject as they occur. It saves first, so that a user who interrupts at the sight of one finds it in the files. */
final class LiveLog implements FindingLog {
    /** Number of failing seeds that are named, apart from those that fail in a new way; a sweep may find thousands. */
    private static final int MOST_NAMED = 10;
    /** Maximum number of distinct failures that are named. */
    private static final int MOST_DISTINCT = 100;
    /** Time for saving failures one by one. After it they are saved in batches, because each save rewrites the whole report. */
    private static final Duration UNBATCHED = Duration.ofSeconds(2);
    /** Pause between two batches, as a multiple of the time that the last save took. */
    private static final int PAUSE_FACTOR = 30;

    private final Setup setup;
    private final Trial trial;
    private final List<Search> searches;
    private final Runnable save;
    private final List<Occurrence> queue = new ArrayList<>();
    private final Set<FailureKey> keys = new HashSet<>();
    private final Set<Long> announcedSeeds = new HashSet<>();
    private int named;
    private boolean hasUnsaved;
    private Instant nextBatch = Instant.MIN;
    private Optional<Duration> spent = Optional.empty();

    LiveLog(Setup setup, List<Search> searches, Runnable save) {
        this.setup = setup;
        this.trial = setup.trial();
        this.searches = searches;
        this.save = save;
    }

    @Override
    public synchronized void add(Occurrence finding) {
        queue.add(finding);
        hasUnsaved = true;
    }

    @Override
    public synchronized boolean publish(int upTo) {
        if (hasUnsaved && (spent.orElse(Duration.ZERO).compareTo(UNBATCHED) < 0 || Instant.now().isAfter(nextBatch))) {
            save();
        }
        if (!queue.isEmpty()) {
            queue.stream().filter(finding -> finding.order() <= upTo).sorted(Comparator.comparingInt(Occurrence::order))
                    .forEach(this::announce);
            queue.removeIf(finding -> finding.order() <= upTo);
        }
        return hasUnsaved;
    }

    @Override
    public synchronized String commandFor(Occurrence run) {
        var own = setup.trialOf(run, "");
        return FailureReport.of(own).commandWithAdvice(Failure.of(own, run.run(), List.of()));
    }

    /** Prints the failure of a seed that has run before its subject's turn. That turn records it. */
    synchronized void announceEarly(RunResult run, Consumer<Occurrence> beforePrinting) {
        var options = trial.plan().options(run.seed());
        var outcome = setup.triage().classify(trial.subject(), options, run, Controls.NONE, Triggers.NONE);
        if (outcome.hasFailed()) {
            var finding = new Occurrence(Check.SEEDS, trial.subject(), 0, new Occurrence.Seed(options.plan()),
                    outcome.run(), outcome.failures());
            beforePrinting.accept(finding);
            announce(finding);
        }
    }

    /** Notes the seeds that {@link #announceEarly} has seen, so that they are not printed again. */
    synchronized void skip(FirstSeeds first) {
        first.runs().forEach(run -> announcedSeeds.add(run.seed()));
    }

    /** Saves and prints everything. */
    synchronized void flush() {
        if (publish(Integer.MAX_VALUE)) {
            save();
        }
    }

    private void save() {
        var start = Instant.now();
        hasUnsaved = false;
        save.run();
        var took = Duration.between(start, Instant.now());
        // The first save also computes the fingerprint, which says nothing about later ones.
        spent = Optional.of(spent.map(took::plus).orElse(Duration.ZERO));
        nextBatch = start.plus(took.multipliedBy(1L + PAUSE_FACTOR));
    }

    /** The first finding with each failure gets its command. A single seed prints its own result, and the report on a data race follows at once. */
    private void announce(Occurrence finding) {
        if (searches.stream().anyMatch(search -> search.check() == finding.check() && search.announce(finding))
                || (trial.isSingleSeed() && finding.check().isSweep())
                || finding.run().failure().orElse(null) instanceof DataRaceError) {
            return;
        }
        boolean isFirst = finding.origin() instanceof Occurrence.Seed && named++ < MOST_NAMED;
        var lines = new ArrayList<String>();
        boolean isNew = false;
        for (String test : finding.failures().keySet()) {
            var run = finding.run().of(test);
            if (keys.size() < MOST_DISTINCT && keys.add(setup.triage().identity().key(run))) {
                isNew = true;
                lines.add(headline(finding, run));
                lines.addAll(
                        finding.check().has(Check.Trait.LISTS_FINDINGS) ? Failure.causes(run).toList()
                                : Failure.firstLines(setup.trial().subject(), run));
            } else if (isFirst && lines.isEmpty()) {
                lines.add(headline(finding, run));
            }
        }
        if (lines.isEmpty() || (finding.check().isSweep() && announcedSeeds.contains(finding.run().seed()))) {
            return;
        }
        if (isNew) {
            lines.add("reproduce: " + commandFor(finding));
            GradleWorker.show(Plain.text(String.join("\n", lines)));
        }
        trial.print(Plain.text(String.join("\n", lines)));
    }

    private static String headline(Occurrence finding, RunResult run) {
        return "detsim: " + (finding.origin() instanceof Occurrence.Seed ? Failure.inBrief(finding.subject(), run)
                : "%s: a run of the check [%s] failed: %s".formatted(finding.subject().spoken(), finding.check(),
                        Failure.headline(run)));
    }
}

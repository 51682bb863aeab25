package dev.detsim.junit.engine;

import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.BuggifyCoverage;
import dev.detsim.runner.fix.EarlierReport;
import dev.detsim.runner.jvm.SeedProcessPool;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Fingerprints;
import dev.detsim.runner.report.NeverHeld;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Tally;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.ConfigurationParameters;
import org.opentest4j.AssertionFailedError;

/** Runs subjects, one after the other, as the knobs say: those of this engine, and classes that Jupiter has found. */
public final class SubjectRunner implements AutoCloseable {
    private static final String UNSTEADY =
            """
                    the corpus plan [%s] failed, but not when it was replayed: %s. The failure is real, but it depends on \
                    something outside the simulation. Run with -Ddetsim.check=all to find the source of nondeterminism.""";

    private final Surroundings around;
    private Knobs knobs;
    private final BooleanSupplier cancelled;
    private final SeedProcessPool jvms;
    private final Budget budget;
    /** The same for all tests, so that their worlds begin on the same date. */
    private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private Optional<Units> units = Optional.empty();
    private @Nullable ResultFiles files;
    private Optional<Corpus> corpus = Optional.empty();
    private Optional<EarlierReport> earlier = Optional.empty();
    private boolean hasBegun;
    private boolean swept;
    private boolean hasSeeds;

    SubjectRunner(Surroundings around, Knobs knobs, BooleanSupplier cancelled) {
        this.around = around;
        this.knobs = knobs;
        this.cancelled = cancelled;
        this.jvms = new SeedProcessPool(around.jvms(), around.system());
        this.budget = new Budget(around.jvms(), knobs);
    }

    /** One for the knobs of this JVM and these parameters. */
    public static SubjectRunner of(ConfigurationParameters parameters) {
        return new SubjectRunner(Surroundings.real(), knobs(parameters), () -> false);
    }

    /** The knobs of this JVM and these parameters. */
    public static Knobs knobs(ConfigurationParameters parameters) {
        return DetsimEngine.knobs(parameters, Surroundings.real());
    }

    private Knobs drawn() {
        var base = around.entropy().getAsLong();
        around.console().err().println(
                "detsim: the random base seed is %d; to run the same seeds again, use -Ddetsim.base=%d".formatted(base,
                        base));
        return knobs.withBase(base);
    }

    /** Runs one under all of its seeds. */
    public Verdicts run(Subject subject, Defaults defaults) throws ReflectiveOperationException {
        return run(subject, defaults, _ -> cancelled.getAsBoolean());
    }

    /** The same, until it is {@code enough}, by what has been seen so far. */
    public Verdicts run(Subject subject, Defaults defaults, Predicate<Tally> enough)
            throws ReflectiveOperationException {
        return run(subject, defaults, enough, true);
    }

    /** Records in the report that a subject cannot be run. */
    void reject(Subject subject, Throwable error) {
        files().failed(subject, error);
    }

    /**
     * Runs those tests of an ordinary subject that its worlds have not come to. Units leave them to the report on all: no other job knows
     * which they are.
     */
    public Verdicts runRest(Subject subject, Defaults defaults) throws ReflectiveOperationException {
        return units.flatMap(Units::own).isPresent() ? Verdicts.NONE
                : run(subject, defaults, _ -> cancelled.getAsBoolean(), false);
    }

    private Verdicts run(Subject subject, Defaults defaults, Predicate<Tally> enough, boolean inUnits)
            throws ReflectiveOperationException {
        files().started(subject);
        try {
            begin();
            var trial = new Trial(subject, subject.body(), Plans.of(subject, defaults, knobs, now), around);
            return run(trial, defaults, enough, units.filter(_ -> inUnits));
        } catch (ReflectiveOperationException | RuntimeException | Error error) {
            reject(subject, error);
            throw error;
        }
    }

    private Verdicts run(Trial trial, Defaults defaults, Predicate<Tally> enough, Optional<Units> jobs) {
        var rules = Plans.races(defaults, knobs);
        if (jobs.flatMap(Units::own).isPresent()) {
            return jobs.get().run(trial, budget, jvms, enough, run -> files().attach(run, Optional.empty()));
        }
        for (var failed : failingPlans(trial, defaults)) {
            var verdicts = run(replay(trial, defaults, failed), rules, enough).verdicts();
            if (!verdicts.areFine()) {
                return verdicts;
            }
        }
        hasSeeds |= knobs.text(Knob.SEED).isEmpty();
        swept |= knobs.text(Knob.SEED).isEmpty() && knobs.text(Knob.FORKS).isEmpty();
        var before = earlier.flatMap(report -> report.of(trial.subject().qualified()));
        return before.isEmpty() ? run(all(trial, jobs), rules, enough).verdicts()
                : new ProofRun(trial, before.get(), knobs,
                        seeds -> run(new SimulationRun(seeds, budget, knobs), rules, enough)).run();
    }

    private SimulationRun all(Trial trial, Optional<Units> jobs) {
        return jobs.map(all -> all.merged(trial, budget)).orElseGet(() -> new SimulationRun(trial, budget, knobs));
    }

    /** Runs the corpus of a test and returns the plans that fail. Replays and flaky-test searches skip the corpus. */
    private List<CorpusRun.Failed> failingPlans(Trial trial, Defaults defaults) {
        return corpus
                .filter(_ -> Stream.of(Knob.SEED, Knob.PLAN, Knob.HUNT).map(knobs::text).allMatch(Optional::isEmpty))
                .map(plans -> new CorpusRun(plans, trial, plan -> planned(trial, defaults, plan),
                        LocalDate.ofInstant(now, ZoneOffset.UTC)).failing(jvms, knobs.count(Knob.FORKS)))
                .orElse(List.of());
    }

    /** Returns the run that reports the failure of a corpus plan. */
    private SimulationRun replay(Trial trial, Defaults defaults, CorpusRun.Failed failed) {
        var text = UNSTEADY.formatted(failed.plan(), Failure.inBrief(trial.subject(), failed.run()));
        return new SimulationRun(planned(trial, defaults, failed.plan()), budget,
                knobs.with(Knob.PLAN, failed.plan().toString()))
                .failingAtLeastBy(new AssertionFailedError(text, failed.run().failure().orElse(null)));
    }

    /** The trial of a plan instead of the seeds. */
    private Trial planned(Trial trial, Defaults defaults, Path plan) {
        try {
            return trial.with(Plans.of(trial.subject(), defaults, knobs.with(Knob.PLAN, plan.toString()), now));
        } catch (IllegalArgumentException unread) {
            throw new IllegalArgumentException("detsim.corpus: [%s]: %s".formatted(plan, unread.getMessage()), unread);
        }
    }

    private ProofRun.Ended run(SimulationRun run, RaceRules rules, Predicate<Tally> enough) {
        var began = Instant.now();
        var trial = run.trial();
        var plans = corpus.filter(_ -> run.knobs().text(Knob.PLAN).isEmpty());
        files().started(trial.subject());
        var before = around.clocks().cpuNanos();
        var found = files().attach(run, plans).run(jvms, enough);
        run.swept().ifPresent(sweep -> NeverHeld.note(sweep.tally()));
        var nanos = (around.clocks().cpuNanos() - before) / Math.max(1, found.seeds());
        PlannedRun.sign(run.knobs(), () -> Fingerprints.of(trial.subject().type(), around.system()));
        var races = new RaceSearch(trial, rules, nanos);
        var verdicts = knobs.duration(Knob.HUNT).isEmpty() ? found.butFor(() -> races.run(jvms)) : found;
        files().finished(trial, () -> run.reports(began, verdicts, races.found()), plans);
        return new ProofRun.Ended(verdicts, run.swept().orElseThrow());
    }

    /** Where no test runs, nothing is drawn, and no file is made. */
    private ResultFiles files() {
        if (files == null) {
            knobs = knobs.randomBase() ? drawn() : knobs;
            files = new ResultFiles(knobs, Build.around().start(), this::print);
        }
        return files;
    }

    private void begin() {
        if (!hasBegun) {
            RunFiles.makeAnew(knobs, Build.around());
            corpus = Corpus.of(knobs);
            earlier = knobs.text(Knob.PROVE)
                    .map(file -> new EarlierReport(file, Build.module(Path.of("").toAbsolutePath())));
            units = Units.of(knobs, around);
            now = units.map(jobs -> jobs.date(now)).orElse(now);
            hasBegun = true;
        }
    }

    /** Prints where summaries go. */
    public void print(String text) {
        around.console().err().println(text);
    }

    /** Ends the JVMs that were started, and names what this one has not tested. */
    @Override
    public void close() {
        jvms.close();
        earlier.flatMap(EarlierReport::unused).ifPresent(this::print);
        var missing = BuggifyCoverage.missing();
        if (swept && !missing.isEmpty()) {
            print("detsim: no simulation has reached Detsim.buggify() at " + String.join(", ", missing));
        }
        if (hasSeeds) {
            NeverHeld.last().ifPresent(this::print);
        }
    }
}

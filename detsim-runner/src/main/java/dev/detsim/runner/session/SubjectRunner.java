package dev.detsim.runner.session;

import dev.detsim.core.run.BuggifyCoverage;
import dev.detsim.runner.fix.EarlierReport;
import dev.detsim.runner.jvm.SeedProcessPool;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.report.NeverHeld;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.Build;
import dev.detsim.runner.trial.Defaults;
import dev.detsim.runner.trial.Planner;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Surroundings;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Verdicts;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs tests one after the other, in the {@link Mode} that the options select. A test framework creates one for each test run, and
 * turns the verdicts into its own results. It is not thread-safe.
 */
public final class SubjectRunner implements AutoCloseable {
    private final Surroundings around;
    private final Settings settings;
    private final SeedProcessPool jvms;
    private final Optional<Corpus> corpus;
    private final Resources resources;
    private final Instant created = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private Optional<EarlierReport> earlier = Optional.empty();
    /** The time around which the simulated clocks of all tests start; empty until the first test has started. */
    private Optional<Instant> now = Optional.empty();
    private boolean hasSwept;

    /** Creates a runner for at least one test. If the base seed is to be random, it picks and prints one. */
    public SubjectRunner(Surroundings around, Settings settings) {
        this.around = around;
        this.settings = settings.given().randomBase() ? settings.withBase(pickBase(around)) : settings;
        this.jvms = new SeedProcessPool(around.jvms(), around.system());
        this.corpus = settings.files().corpus().map(Corpus::new);
        this.resources = new Resources(jvms, new Budget(around.jvms(), settings.execution().explain()),
                new ResultFiles(this.settings, corpus, around.console().err()::println));
    }

    private static long pickBase(Surroundings around) {
        long base = around.entropy().getAsLong();
        around.console().err().println(
                "detsim: the random base seed is %d; to run the same seeds again, use -Ddetsim.base=%d".formatted(base,
                        base));
        return base;
    }

    /** Runs a test under its seeds, and stops early once the results so far are {@code enough}. */
    public Verdicts run(Subject subject, Defaults defaults, Predicate<Tally> enough)
            throws ReflectiveOperationException {
        return run(subject, defaults, enough, settings.mode());
    }

    /**
     * Runs those tests of a plain test class that its seeds did not reach. The merge step runs all of their seeds, because no shard knows
     * which tests these are.
     */
    public Verdicts runRest(Subject subject, Defaults defaults) throws ReflectiveOperationException {
        return switch (settings.mode()) {
            case Mode.Shard _ -> Verdicts.NONE;
            case Mode.Merge _ -> run(subject, defaults, _ -> false, new Mode.Sweep());
            default -> run(subject, defaults, _ -> false);
        };
    }

    /** Records in the JSON report that a test cannot be run. */
    public void reject(Subject subject, Throwable error) {
        resources.results().failed(subject, error);
    }

    private Verdicts run(Subject subject, Defaults defaults, Predicate<Tally> enough, Mode mode)
            throws ReflectiveOperationException {
        resources.results().started(subject);
        try {
            var start = now.orElseGet(this::begin);
            return run(new Planner(subject, subject.body(), defaults, start), enough, mode);
        } catch (ReflectiveOperationException | RuntimeException | Error error) {
            reject(subject, error);
            throw error;
        }
    }

    private Verdicts run(Planner planner, Predicate<Tally> enough, Mode mode) {
        var trial = planner.trial(settings, around);
        Supplier<Verdicts> sweep = () -> new SweepRun(trial, resources, enough).run().verdicts();
        return switch (mode) {
            case Mode.SingleSeed _, Mode.PlanReplay _ -> sweep.get();
            case Mode.FlakySearch _ -> counted(sweep);
            case Mode.Sweep _ -> afterCorpus(planner, trial, enough, sweep);
            case Mode.Shard shard ->
                new Shards(trial, shard.sharding()).run(Shards.own(shard, around.environment()), resources, enough);
            case Mode.Merge merge ->
                afterCorpus(planner, trial, enough, () -> new Shards(trial, merge.sharding()).merge(resources, enough));
            case Mode.FixVerification _ ->
                afterCorpus(planner, trial, enough, () -> verifyFix(trial, enough).orElseGet(sweep));
        };
    }

    /** Runs the seeds only if no plan of the corpus fails. */
    private Verdicts afterCorpus(Planner planner, Trial trial, Predicate<Tally> enough, Supplier<Verdicts> seeds) {
        return corpus.flatMap(plans -> new CorpusRun(plans, planner, trial).firstFailure(resources, enough))
                .orElseGet(() -> counted(seeds));
    }

    private Verdicts counted(Supplier<Verdicts> seeds) {
        hasSwept = true;
        return seeds.get();
    }

    /** Returns empty for a test that did not fail in the earlier report. */
    private Optional<Verdicts> verifyFix(Trial trial, Predicate<Tally> enough) {
        return earlier.flatMap(report -> report.of(trial.subject().qualified()))
                .map(before -> new ProofRun(trial, before, seeds -> new SweepRun(seeds, resources, enough).run())
                        .run());
    }

    /** Prepares the files of the test run. This is part of the first test, so that a bad path fails a test. */
    private Instant begin() {
        RunFiles.makeAnew(settings.files(), Build.around());
        corpus.ifPresent(Corpus::checkDirectory);
        if (settings.mode() instanceof Mode.FixVerification(Path report)) {
            earlier = Optional.of(new EarlierReport(report.toString(), Build.module(Path.of("").toAbsolutePath())));
        }
        var start = switch (settings.mode()) {
            case Mode.Shard shard -> Results.date(shard.sharding().directory().toString(), created);
            case Mode.Merge merge -> Results.date(merge.sharding().directory().toString(), created);
            default -> created;
        };
        now = Optional.of(start);
        return start;
    }

    /** Prints a line where progress and summaries go. */
    public void print(String line) {
        around.console().err().println(line);
    }

    /** Ends the forked JVMs, and names the code that no simulation has reached. */
    @Override
    public void close() {
        jvms.close();
        earlier.flatMap(EarlierReport::unused).ifPresent(this::print);
        if (hasSwept) {
            var missing = BuggifyCoverage.missing();
            if (settings.execution().forks().isEmpty() && !missing.isEmpty()) {
                print("detsim: no simulation has reached Detsim.buggify() at " + String.join(", ", missing));
            }
            NeverHeld.last().ifPresent(this::print);
        }
    }
}

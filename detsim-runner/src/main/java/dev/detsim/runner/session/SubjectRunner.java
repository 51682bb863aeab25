package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.run.BuggifyCoverage;
import dev.detsim.runner.fix.EarlierReport;
import dev.detsim.runner.jvm.SeedProcessPool;
import dev.detsim.runner.launch.BuildMemory;
import dev.detsim.runner.launch.Interrupts;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Heartbeat;
import dev.detsim.runner.report.NeverHeld;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.Build;
import dev.detsim.runner.trial.Defaults;
import dev.detsim.runner.trial.Planner;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Surroundings;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.trial.UndisturbedRun;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private final Instant created;
    private Optional<EarlierReport> earlier = Optional.empty();
    /** The time around which the simulated clocks of all tests start; empty until the first test has started. */
    private Optional<Instant> now = Optional.empty();
    private boolean hasSwept;
    private boolean hasPlainTests;

    /** Creates a runner for at least one test. If the base seed is to be random, it prints that of the build. */
    public SubjectRunner(Surroundings around, Settings settings) {
        this(around, settings, true);
    }

    /** Creates a runner that gets only half of the time budget unless it {@code isAlone}, because another runner has other kinds of tests. */
    public SubjectRunner(Surroundings around, Settings settings, boolean isAlone) {
        this.around = around;
        this.created = around.start().get().time();
        this.settings = settings.given().randomBase() ? settings.withBase(pickBase(around)) : settings;
        this.jvms = new SeedProcessPool(around.jvms(), around.system());
        this.corpus = settings.files().corpus().map(Corpus::new);
        this.resources = new Resources(jvms, new Budget(around.jvms(), settings.execution().explain()),
                new ResultFiles(this.settings, corpus, around.console().err()::println),
                new RunSummary(settings.files().baseline().isPresent()),
                new TimeBudget(
                        TimeBudget.partOfBuild(settings.execution().budget().orElse(Duration.ZERO), around.system())
                                .dividedBy(isAlone ? 1 : 2),
                        around.clocks()::nanos));
    }

    private static long pickBase(Surroundings around) {
        long base = around.start().get().base();
        around.console().err().println(
                "detsim: the random base seed is %d; to run the same seeds again, use -Ddetsim.base=%d".formatted(base,
                        base));
        return base;
    }

    /** Runs a test under its seeds, and stops early once the results so far are {@code enough}. */
    public Verdicts run(Subject subject, Defaults defaults, Predicate<Tally> enough)
            throws ReflectiveOperationException {
        return run(subject, defaults, 1, enough);
    }

    /** Runs one of so many tests that are left, which share the time budget. */
    public Verdicts run(Subject subject, Defaults defaults, long left, Predicate<Tally> enough)
            throws ReflectiveOperationException {
        return run(subject, defaults, enough, settings.mode(), share(left));
    }

    /** Runs a test of a flaky-test search for this time, and under at least one seed. */
    public Verdicts runFor(Duration time, Subject subject, Defaults defaults, Predicate<Tally> enough)
            throws ReflectiveOperationException {
        return run(subject, defaults, enough, settings.mode(), Optional.of(time));
    }

    private Optional<Duration> share(long left) {
        return settings.execution().budget().filter(_ -> settings.mode() instanceof Mode.Sweep)
                .map(_ -> resources.time().share(left));
    }

    /** Runs the seed with this index once, without output. It has no fault, delay or preemption unless it {@code isDisturbed}. */
    public RunResult probe(Subject subject, Defaults defaults, int index, boolean isDisturbed)
            throws ReflectiveOperationException {
        var trial = new Planner(subject, subject.body(), defaults, now.orElse(created)).trial(settings, around);
        var options = trial.plan().options(trial.plan().seeds().at(0) + index).shown(Printing.NOTHING);
        return trial.runHere(isDisturbed ? options : UndisturbedRun.of(options));
    }

    /** Says that some tests of a plain test class run without simulation, and returns the verdicts that have them do so. */
    public Verdicts refuse(Subject part, String reason) {
        print(Refusals.text(part, reason));
        return Verdicts.refused(reason, Optional.of(part));
    }

    /** Starts progress lines for work between sweeps. */
    public Heartbeat announce(String activity) {
        return new Heartbeat(activity, settings.output().progress(), this::print);
    }

    /** Returns the rows of the closing table. */
    public RunSummary summary() {
        return resources.summary();
    }

    /**
     * Runs those tests of a plain test class that its seeds did not reach. The merge step runs all of their seeds, because no shard knows
     * which tests these are.
     */
    public Verdicts runRest(Subject subject, Defaults defaults, long left) throws ReflectiveOperationException {
        return switch (settings.mode()) {
            case Mode.Shard _ -> Verdicts.NONE;
            case Mode.Merge _ -> run(subject, defaults, _ -> false, new Mode.Sweep(), Optional.empty());
            default -> run(subject, defaults, left, _ -> false);
        };
    }

    /** Records in the JSON report that a test cannot be run. */
    public void reject(Subject subject, Throwable error) {
        resources.results().failed(subject, error);
    }

    private Verdicts run(Subject subject, Defaults defaults, Predicate<Tally> enough, Mode mode,
            Optional<Duration> time)
            throws ReflectiveOperationException {
        resources.results().started(subject);
        hasPlainTests |= subject.isOrdinary();
        try (var interrupts = Interrupts.suspend()) {
            var start = now.orElseGet(() -> begin(subject));
            var planner = new Planner(subject, subject.body(), defaults, start);
            var verdicts = time.map(share -> runWithin(share, planner, enough, mode))
                    .orElseGet(() -> run(planner, enough, mode));
            resources.summary().add(subject, verdicts);
            if (!verdicts.hasFailed()) {
                interrupts.check();
            }
            return verdicts;
        } catch (ReflectiveOperationException | RuntimeException | Error error) {
            reject(subject, error);
            throw error;
        }
    }

    /** A test that the deadline has stopped passes, but only the work that was done is claimed. */
    private Verdicts runWithin(Duration share, Planner planner, Predicate<Tally> enough, Mode mode) {
        var time = resources.time();
        var isLate = new AtomicBoolean();
        var verdicts = time.within(share, () -> run(planner, seen -> {
            isLate.compareAndSet(false, seen.seeds() > 0 && time.remaining() <= 0);
            return isLate.get() || enough.test(seen);
        }, mode));
        if (!isLate.get() || !(mode instanceof Mode.Sweep)
                || !(verdicts.whole() instanceof TestOutcome.Aborted(Throwable why))
                || !String.valueOf(why.getMessage()).startsWith("canceled")) {
            return verdicts;
        }
        print("detsim: %s: stopped after %s, without further checks, because its share of detsim.budget (%s) is used up"
                .formatted(planner.subject().spoken(), Figures.count(verdicts.seeds(), "seed"),
                        Figures.seconds(share.toNanos())));
        return verdicts.with(new TestOutcome.Passed());
    }

    private Verdicts run(Planner planner, Predicate<Tally> enough, Mode mode) {
        var trial = planner.trial(settings, around);
        Supplier<Verdicts> sweep = () -> new SweepRun(trial, resources, enough).run().verdicts();
        var searches = new SearchRun(planner, trial, resources, enough);
        return switch (mode) {
            case Mode.SingleSeed _ -> sweep.get();
            case Mode.PlanReplay(Path file) -> new PlanRun(trial, file).replay(resources, enough);
            case Mode.FlakySearch _ -> counted(() -> search(trial, enough));
            case Mode.Sweep _ -> afterCorpus(planner, trial, enough, () -> searches.around(sweep));
            case Mode.Shard shard ->
                searches.around(() -> new Shards(trial, shard.sharding()).run(Shards.own(shard, around.environment()),
                        resources, enough));
            case Mode.Merge merge ->
                afterCorpus(planner, trial, enough,
                        () -> searches.around(() -> new Shards(trial, merge.sharding()).merge(resources, enough)));
            case Mode.FixVerification _ ->
                afterCorpus(planner, trial, enough,
                        () -> searches.around(() -> verifyFix(trial, enough).orElseGet(sweep)));
        };
    }

    /** A search has a time budget. When a build tool reruns a failed test, the search still goes as far as the seeds that failed. */
    private Verdicts search(Trial trial, Predicate<Tally> enough) {
        var key = "search " + trial.subject().id() + settings.given().spoken();
        var known = BuildMemory.get(key);
        long least = known.isEmpty() ? 0 : Long.parseLong(known);
        var verdicts = new SweepRun(trial, resources, seen -> seen.seeds() >= least && enough.test(seen)).run()
                .verdicts();
        verdicts.tests().values().stream().filter(test -> test.outcome().isFailed())
                .mapToLong(test -> test.run().seed() - trial.plan().seeds().at(0) + 1).max()
                .ifPresent(seeds -> BuildMemory.put(key, Long.toString(seeds)));
        return verdicts;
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
    private Instant begin(Subject first) {
        RunFiles.makeAnew(settings.files(), Build.around());
        corpus.ifPresent(Corpus::checkDirectory);
        if (!(settings.mode() instanceof Mode.SingleSeed || settings.mode() instanceof Mode.PlanReplay
                || settings.mode() instanceof Mode.FixVerification)) {
            settings.files().baseline().map(Baseline::read).ifPresent(resources.summary()::use);
        }
        unusedPlans().ifPresent(plans -> plans.checkAll(first.type().getClassLoader()));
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

    /** Warns of the saved plans of a test method that match none of its invocations. Pass all of them, whichever are selected. */
    public void checkPlans(List<Subject> invocations) {
        unusedPlans().filter(_ -> !invocations.isEmpty()).ifPresent(plans -> plans.checkMethod(invocations));
    }

    /** Returns empty in the modes that do not run the corpus. */
    private Optional<UnusedPlans> unusedPlans() {
        return switch (settings.mode()) {
            case Mode.Sweep _, Mode.Merge _, Mode.FixVerification _ ->
                corpus.map(plans -> new UnusedPlans(plans, this::print));
            default -> Optional.empty();
        };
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
        closeSummary();
    }

    /** The Maven plugin prints one table for the whole build. Without it, a run of simulations prints a table only for a baseline. */
    private void closeSummary() {
        var table = resources.summary().table();
        String directory = around.system().getProperty(SummaryRow.DIRECTORY);
        if (directory != null) {
            try {
                SummaryRow.save(table.rows(), Path.of(directory));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "[" + directory + "]: expected a writable directory for the closing table", e);
            }
        } else if ((hasPlainTests || settings.files().baseline().isPresent()) && hasSwept) {
            table.lines().forEach(this::print);
        }
    }
}

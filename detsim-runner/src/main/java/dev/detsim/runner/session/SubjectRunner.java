package dev.detsim.runner.session;

import dev.detsim.core.run.BuggifyCoverage;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.explain.ExplanationTime;
import dev.detsim.runner.explain.ReportedCauses;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.Build;
import dev.detsim.runner.jvm.SeedProcessPool;
import dev.detsim.runner.jvm.daemon.SeedMemory;
import dev.detsim.runner.jvm.launch.ProofLedger;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Corpus;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.plan.TestNames;
import dev.detsim.runner.plan.UnusedPlans;
import dev.detsim.runner.run.RunFiles;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.search.MetConditions;
import dev.detsim.runner.search.NeverHeld;
import dev.detsim.runner.search.Summary;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
    private final HandlingSearches handling = new HandlingSearches(this);
    private final SuiteSurvey survey = new SuiteSurvey(this);
    private final StatusConsole console;
    private final Closing closing;
    private final boolean hasBudget;
    private final Set<Class<?>> testClasses = ConcurrentHashMap.newKeySet();
    /** Empty until the first test has started. */
    private Optional<Inputs> inputs = Optional.empty();
    private boolean hasPlainTests;

    /** Creates a runner for at least one test. If the base seed is to be random, it prints that of the build. */
    public SubjectRunner(Surroundings around, Settings settings) {
        this(around, settings, true, Optional.empty());
    }

    /**
     * Creates a runner that gets only half of the time budget unless it {@code isAlone}, because another runner has other kinds of tests.
     *
     * @param flakySearch the budget of a flaky-test search, if the runner has the plain tests
     */
    public SubjectRunner(Surroundings given, Settings settings, boolean isAlone, Optional<Duration> flakySearch) {
        closing = new Closing(given, settings);
        console = new StatusConsole(given.console().err(),
                given.isReal() ? settings.output().progress() : Duration.ZERO, closing::noteOutput);
        around = given.with(new Surroundings.Console(given.console().out(), console));
        this.created = around.start().get().time();
        this.settings = settings.given().randomBase() ? settings.withBase(pickBase(around)) : settings;
        this.jvms = new SeedProcessPool(around.jvms(), around.system());
        this.corpus = Corpus.of(settings.files().corpus());
        var budget = Stream.concat(
                settings.execution().budget()
                        .map(whole -> TimeBudget.partOfBuild(whole, around.system()).dividedBy(isAlone ? 1 : 2))
                        .stream(),
                flakySearch.map(whole -> TimeBudget.partOfBuild(whole, around.system())).stream())
                .min(Duration::compareTo);
        hasBudget = budget.isPresent() && settings.mode() instanceof Mode.Sweep;
        this.resources = new Resources(jvms, new ExplanationTime(settings.execution()),
                new ResultFiles(this.settings, corpus.filter(_ -> settings.files().corpus().isPresent()),
                        around.console().err()::println),
                closing.summary,
                new ReportedCauses(),
                new TimeBudget(budget.orElse(Duration.ZERO), flakySearch.isEmpty(), around.clocks()::nanos));
    }

    private static long pickBase(Surroundings around) {
        long base = around.start().get().base();
        around.console().err().println(
                "detsim: the random base seed is %d; to run the same seeds again, use -Ddetsim.base=%d".formatted(base,
                        base));
        return base;
    }

    /** Runs a test that has one subject. Its sweep ends early once it {@code isEnough}. */
    public TestResult run(Subject subject, Defaults defaults, Predicate<Tally> isEnough) {
        var session = open(_ -> true, () -> false);
        session.run(subject, defaults, 1, isEnough);
        return session.finish();
    }

    /** Returns whether the tests share a time budget, so that each should be {@linkplain #prepare prepared}. */
    public boolean hasBudget() {
        return hasBudget;
    }

    /**
     * Runs the first seed of a subject, which shows how much of the time budget it needs. Call it for all subjects before the first
     * session. The subject's own session counts that seed, and reports any failure or error.
     */
    public void prepare(Subject subject, Defaults defaults) {
        if (hasBudget()) {
            if (inputs.isEmpty()) {
                print("detsim: running the first seed of each test, to divide detsim.budget");
            }
            resources.time().add(subject,
                    new PendingSweep(() -> setUpAhead(subject, defaults), jvms, Optional.empty(),
                            Optional.of(summary()::addFailureSoFar)));
        }
    }

    /** Prepares a subject whose seeds run before its session. Any thread may call this method. */
    synchronized Setup setUpAhead(Subject subject, Defaults defaults) {
        if (inputs.isEmpty()) {
            resources.results().started(subject); // A JVM that dies from now on leaves an unfinished report.
        }
        return setUp(subject, defaults);
    }

    /** Returns the survey of the plain tests. */
    public SuiteSurvey survey() {
        return survey;
    }

    boolean searchesErrorHandling() {
        var mode = settings.mode();
        return settings.overrides().searches().filter(Searches::errorHandling).isPresent()
                && settings.plainTests().flakySearch().isEmpty()
                && (mode instanceof Mode.Sweep || mode instanceof Mode.Shard || mode instanceof Mode.Merge
                        || mode instanceof Mode.FixVerification);
    }

    /** Runs a search of all plain classes before their seeds. It is given half of the budget. */
    public void searchFirst(Consumer<Duration> search) {
        resources.time().spendFirst(search);
    }

    /** Notes that the search of error handling will follow some sessions. Those that {@linkplain TestSession#awaitSearch await it} must finish after it. */
    public void postponeSearch() {
        handling.postpone();
    }

    /** Runs the search of error handling for all plain tests, if the options ask for it. Their sessions report its findings. */
    public void searchErrorHandling(Supplier<List<Subject>> subjects, Defaults defaults, BooleanSupplier isCanceled) {
        List<Subject> all = searchesErrorHandling() ? subjects.get() : List.of();
        if (!all.isEmpty() && hasBudget()) {
            resources.time().spendOnSearch(deadline -> handling.searchAll(all, defaults, deadline, isCanceled));
        } else if (!all.isEmpty()) {
            handling.searchAll(all, defaults, Deadline.NONE, isCanceled);
        }
    }

    /** Says what the runner is doing whenever nothing has been printed for a while, until the result is closed. */
    StatusConsole.Activity status(Supplier<String> text) {
        return console.during(text);
    }

    Settings settings() {
        return settings;
    }

    Surroundings around() {
        return around;
    }

    HandlingSearches handling() {
        return handling;
    }

    /** Returns the time for which a prepared subject has run. Call it after all are prepared, because the first call may run more seeds of each. */
    public Duration timeAhead(Subject subject) {
        return resources.time().timeAhead(subject);
    }

    /** Starts a test. {@code isSelected} tells for which test IDs of a plain class the test framework expects a result. */
    public TestSession open(Predicate<String> isSelected, BooleanSupplier isCanceled) {
        return new TestSession(this, settings, isSelected, isCanceled);
    }

    /** Starts a test that replays a plan, whatever the other tests do. */
    public TestSession openReplay(Path plan, BooleanSupplier isCanceled) {
        return new TestSession(this, settings.replaying(plan), _ -> true, isCanceled);
    }

    /** Returns the rows of the closing table. */
    public RunSummary summary() {
        return resources.summary();
    }

    /** Records in the JSON report and the closing table that a test cannot be run. */
    public void reject(Subject subject, Throwable error) {
        open(_ -> true, () -> false).reject(subject, error);
    }

    Resources resources() {
        return resources;
    }

    Optional<Corpus> corpus() {
        return corpus;
    }

    Setup setUp(Subject subject, Defaults defaults) {
        return setUp(subject, defaults, settings);
    }

    Setup setUp(Subject subject, Defaults defaults, Settings own) {
        testClasses.add(subject.type());
        if (subject.isOrdinary() && settings.plainTests().areSimulated()) {
            hasPlainTests = true;
            console.dropRepeatedWarnings();
        }
        if (hasPlainTests || hasBudget() || settings.files().baseline().isPresent()) {
            closing.add(subject);
        }
        var read = inputs.orElseGet(() -> begin(subject.type().getClassLoader()));
        return Setup.of(Planner.of(subject, defaults, read.now()), own, around, read);
    }

    /** Prepares the files of the test run. This is part of the first test, so that a bad path fails a test. */
    private Inputs begin(ClassLoader loader) {
        RunFiles.makeAnew(settings.files(), Build.around());
        corpus.ifPresent(Corpus::checkDirectory);
        corpus.flatMap(Corpus::hiddenPlans).ifPresent(this::print);
        var read = Inputs.read(settings, created);
        unusedPlans().ifPresent(plans -> plans.checkAll(loader));
        resources.summary().checkNames(read.baseline(), loader);
        inputs = Optional.of(read);
        return read;
    }

    private boolean hasSwept() {
        return inputs.isPresent() && !settings.mode().isReplay() && !(settings.mode() instanceof Mode.Shard);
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

    /** Returns the subject of each plan that {@link TestSession#runPlans} would run for some tests of a plain class. */
    public List<Subject> plannedSubjects(Subject selection) {
        return settings.mode() instanceof Mode.PlanReplay
                ? Planner.plannedTest(settings).flatMap(selection::overlapping).stream().toList()
                : corpus.stream().flatMap(plans -> plans.plans(selection).values().stream()).toList();
    }

    /** Lists the failures of {@code detsim.prove} in the ledger. Without a test framework that reads one, a warning is all that is possible. */
    private void closeProof(Path report) {
        var earlier = inputs.flatMap(Inputs::earlier);
        if (!ProofLedger.add(around.system(), failuresIn(report, earlier))) {
            earlier.flatMap(EarlierReport::unused).ifPresent(this::print);
        }
    }

    /** A relative path names another file in each module, and a module without simulations has written none. */
    private List<ProofLedger.Entry> failuresIn(Path report, Optional<EarlierReport> earlier) {
        String module = TestReports.module();
        try {
            return earlier.orElseGet(() -> new EarlierReport(report.toString(), module)).entries(
                    new TestNames(Thread.currentThread().getContextClassLoader())::missing,
                    settings.plainTests().areSimulated());
        } catch (IllegalArgumentException | UncheckedIOException unusable) {
            var state = report.isAbsolute() || module.equals(".") || Files.exists(report) ? ProofLedger.State.MISSING
                    : ProofLedger.State.ELSEWHERE;
            return List.of(new ProofLedger.Entry(state, module, "", String.valueOf(unusable.getMessage())));
        }
    }

    /** Prints a line where progress and summaries go. */
    public void print(String line) {
        around.console().err().println(line);
    }

    /** Ends the forked JVMs, and names the code that no simulation has reached. */
    @Override
    public void close() {
        console.close();
        jvms.close();
        SeedMemory.settle();
        if (settings.mode() instanceof Mode.FixVerification(Path report)) {
            closeProof(report);
        }
        if (hasSwept()) {
            var missing = BuggifyCoverage.missing();
            if (settings.execution().forks().isEmpty() && !missing.isEmpty()) {
                print("detsim: no simulation has reached Detsim.buggify() at " + String.join(", ", missing));
            }
            NeverHeld.last().ifPresent(this::print);
            MetConditions.require(testClasses, settings, around.system()).ifPresent(this::print);
            Summary.jvmWarnings().filter(_ -> hasPlainTests).forEach(this::print);
        }
        settings.execution().budget().ifPresent(budget -> resources.summary().addBudgetFactor(Check.RACES, budget,
                resources.time().factorForAllChecks()));
        closing.close();
    }
}

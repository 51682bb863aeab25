package dev.detsim.runner.session;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.WorkLength;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Judge;
import dev.detsim.runner.finding.Refusal;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.launch.BuildMemory;
import dev.detsim.runner.jvm.launch.Interrupts;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.SeedRules;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.run.Variety;
import dev.detsim.runner.search.OrderReplay;
import dev.detsim.runner.search.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The runs of one simulation, or of one plain test class, which may need several subjects. Each subject gets a {@link TestRecord}. At the
 * end, the {@link Judge} turns them into the one result that all outputs get.
 */
public final class TestSession {
    private final SubjectRunner runner;
    private final Settings settings;
    private final Predicate<String> isSelected;
    private final BooleanSupplier isCanceled;
    private final List<TestRecord> records = new ArrayList<>();
    private final List<SubjectRun> runs = new ArrayList<>();
    private boolean awaitsSearch;

    TestSession(SubjectRunner runner, Settings settings, Predicate<String> isSelected, BooleanSupplier isCanceled) {
        this.runner = runner;
        this.settings = settings;
        this.isSelected = isSelected;
        this.isCanceled = isCanceled;
        WorkLength.recordAtExit(System.getProperty(WorkLength.PROPERTY, ""));
    }

    /** Runs one of so many subjects that are left to share the time budget. Its sweep ends early once it {@code isEnough}. */
    public void run(Subject subject, Defaults defaults, long left, Predicate<Tally> isEnough) {
        run(subject, defaults, left, SeedRules.until(isEnough));
    }

    /** Does the same for plain tests. When a build tool reruns one that a flaky-test search has failed, the sweep goes as far as the seeds that failed. */
    public void runPlain(Subject subject, Defaults defaults, long left) {
        String key = "search " + subject.id() + settings.given().spoken();
        boolean isRemembered = settings.plainTests().flakySearch().isPresent();
        long least = isRemembered ? Long.parseLong("0" + BuildMemory.get(key)) : 0;
        run(subject, defaults, left, SeedRules.NONE.needing(seen -> seen.seeds() < least));
        if (isRemembered) {
            long first = runs.getLast().setup().trial().plan().seeds().at(0);
            Judge.judge(List.of(records.getLast()), _ -> true).listed().stream()
                    .flatMap(test -> test.findings().stream().filter(finding -> finding.check().isSweep()).limit(1))
                    .mapToLong(finding -> finding.run().seed() - first + 1).max()
                    .ifPresent(seeds -> BuildMemory.put(key, Long.toString(seeds)));
        }
    }

    private void run(Subject subject, Defaults defaults, long left, SeedRules rules) {
        var turn = runner.survey().turnOf(subject, isCanceled);
        boolean isBorrowed = turn.sweep().filter(own -> own.first().origin() == FirstSeeds.Origin.BORROWED).isPresent();
        var searches = searches(settings.mode(), rules).andThen(all -> all.stream()
                .filter(search -> !isBorrowed || !search.check().has(Check.Trait.REPEATS_SEEDS)).toList());
        Consumer<TimeShare> checks = time -> {
            run(turn.subject(), defaults, searches, time);
            turn.failure().flatMap(failure -> failure.unseenIn(soFar()))
                    .ifPresent(failure -> repeat(failure, defaults, time));
        };
        if (runner.hasBudget()) {
            runner.resources().time().spend(subject, left, checks);
        } else {
            checks.accept(turn.sweep().map(own -> TimeShare.until(Deadline.NONE, own.first(), own.variety()))
                    .orElseGet(() -> TimeShare.until(Deadline.NONE)));
        }
    }

    private void repeat(SharedFailure failure, Defaults defaults, TimeShare time) {
        Subject smallest;
        try (var _ = runner.status(() -> failure.member().spoken() + ": finding the classes after which it fails")) {
            smallest = failure.smallest(subject -> new Probes(runner, defaults).runSeed(subject, failure.run().seed()),
                    time.limits().overrun().get());
        }
        run(smallest, defaults, _ -> List.of(failure),
                new TimeShare(Deadline.NONE, time.limits(), FirstSeeds.NONE, new Variety(), Map.of()));
    }

    /** Leaves the findings of the search of error handling to {@link #finish}, because that search follows the seeds. */
    public void awaitSearch() {
        awaitsSearch = true;
    }

    /** Runs those tests of a plain class that its seeds did not reach. No shard knows which these are, so the merge step runs their seeds. */
    public void runRest(Subject subject, Defaults defaults, long left) {
        var mode = settings.mode();
        if (mode instanceof Mode.Merge) {
            run(subject, defaults, searches(new Mode.Sweep(), SeedRules.NONE), Deadline.NONE);
        } else if (!(mode instanceof Mode.Shard || mode instanceof Mode.PlanReplay)) {
            runPlain(subject, defaults, left);
        }
    }

    /**
     * Runs a subject with its saved plans and one seed, whatever searches and number of seeds the options ask for. Only a fix gets more seeds.
     * No shard runs it, so the merge step does.
     */
    public void runOnce(Subject subject, Defaults defaults) {
        var mode = settings.mode() instanceof Mode.Merge ? new Mode.Sweep() : settings.mode();
        run(subject, defaults,
                setup -> searches(mode, SeedRules.until(seen -> seen.seeds() > 0 && setup.earlier().isEmpty()))
                        .apply(setup).stream().filter(search -> search.check().has(Check.Trait.BASIC)).toList(),
                Deadline.NONE);
    }

    /** Runs only the saved plans of a subject, or the one plan that the options name. */
    public void runPlans(Subject subject, Defaults defaults) {
        run(subject, defaults, settings.mode() instanceof Mode.PlanReplay ? searches(settings.mode(), SeedRules.NONE)
                : setup -> searches(new Mode.Sweep(), SeedRules.NONE).apply(setup).stream()
                        .filter(search -> search.check().has(Check.Trait.RUNS_SAVED_PLANS)).toList(),
                Deadline.NONE);
    }

    /** Runs plain tests in an order that has failed, and returns their record. */
    public TestRecord runInOrder(Subject subject, Defaults defaults, OrderReplay search) {
        run(subject, defaults, _ -> List.of(search), Deadline.NONE);
        return records.getLast();
    }

    /** Notes that some tests of a plain class have to run without simulation. */
    public void refuse(Subject part, String reason) {
        var record = open(part);
        record.add(new Refusal(reason, Optional.of(part)));
        announceRefusal(record);
    }

    /** Notes that the seeds of a record have left out some tests, which cannot run on their own. */
    public void addGap(TestRecord record, String reason) {
        record.addGap(new Coverage(Check.SEEDS, StopReason.NOT_RUN, 0, Optional.of(reason)));
        runner.print("detsim: warning: " + reason);
    }

    /** Ends the session of a test that cannot be run. */
    void reject(Subject subject, Throwable error) {
        open(subject).fail(error);
        finish();
    }

    private Function<Setup, List<Search>> searches(Mode mode, SeedRules rules) {
        return setup -> new SearchList(setup, runner.corpus(), rules, runner.handling()).of(mode);
    }

    private void run(Subject subject, Defaults defaults, Function<Setup, List<Search>> searches, Deadline deadline) {
        run(subject, defaults, searches, TimeShare.until(deadline));
    }

    /** An exception, such as that for an invalid plan, ends the session as a failure and is thrown. */
    private void run(Subject subject, Defaults defaults, Function<Setup, List<Search>> searches, TimeShare time) {
        var record = open(subject);
        try (var interrupts = Interrupts.suspend()) {
            runner.resources().results().started(subject);
            time.first().throwError();
            var setup = runner.setUp(subject, defaults, settings);
            var run = new SubjectRun(setup, searches.apply(setup).stream()
                    .filter(search -> !awaitsSearch || search.check() != Check.ERROR_HANDLING).toList(), record,
                    runner.resources(), isCanceled, time);
            runs.add(run);
            try (var _ = runner.status(run::status)) {
                run.run();
            }
            if (awaitsSearch) {
                runner.summary().addSoFar(soFar(), runs);
            }
            announceRefusal(record);
            if (record.failures() == 0) {
                interrupts.check();
            }
        } catch (RuntimeException | Error error) {
            awaitsSearch = false;
            record.fail(error);
            record.checks().forEach(check -> record
                    .add(new Coverage(check.check(), StopReason.NOT_RUN, check.runs(), Optional.of("of an error"))));
            try (var _ = Interrupts.suspend()) {
                finish();
            } catch (RuntimeException second) {
                error.addSuppressed(second);
            }
            throw error;
        }
    }

    private TestRecord open(Subject subject) {
        records.add(new TestRecord(subject, settings.mode() instanceof Mode.Shard));
        return records.getLast();
    }

    private void announceRefusal(TestRecord record) {
        record.refusal().filter(_ -> !record.isShard()).ifPresent(refusal -> runner.print(
                "detsim: %s runs without simulation: %s".formatted(refusal.part().orElse(record.subject()).qualified(),
                        refusal.reason())));
    }

    /** Returns whether the whole class has to run without simulation, so that no other subject needs to run. */
    public boolean isRefused() {
        return records.stream().anyMatch(record -> !record.isShard()
                && record.refusal().filter(refusal -> refusal.part().isEmpty()).isPresent());
    }

    /** Returns whether a counter was positive in one of the seeds so far. */
    public boolean hasCounted(String counter) {
        return runs.stream().flatMap(run -> run.swept().stream())
                .anyMatch(sweep -> sweep.result().tally().everCounted().contains(counter));
    }

    /** Returns the result so far, to decide what else to run. At least one subject must have run. */
    public TestResult soFar() {
        return Judge.judge(records, isSelected);
    }

    private void addFindingsOfSearch(SubjectRun run) {
        try (var _ = Interrupts.suspend(); var _ = runner.status(run::status)) {
            run.runLate(runner.handling().searchOf(run.setup()));
        } catch (RuntimeException | Error error) {
            run.record().fail(error);
            run.record().add(new Coverage(Check.ERROR_HANDLING, StopReason.NOT_RUN, 0, Optional.of("of an error")));
        }
    }

    /** Judges the test, and gives the result to the JSON report and the closing table. The caller gives it to the test framework. */
    public TestResult finish() {
        if (awaitsSearch) {
            awaitsSearch = false;
            runner.resources().time().spendLate(() -> runs.forEach(this::addFindingsOfSearch));
        }
        var result = soFar();
        runner.resources().summary().add(result, runs);
        runner.resources().results().finished(result, runs);
        return result;
    }
}

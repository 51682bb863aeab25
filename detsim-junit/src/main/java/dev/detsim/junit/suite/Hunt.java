package dev.detsim.junit.suite;

import dev.detsim.Simulator;
import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.output.FailureCategory;
import dev.detsim.runner.output.HuntTable;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.search.OrderReplay;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.session.TestSession;
import dev.detsim.runner.session.TimeBudget;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Spends real time on the classes of a suite, each under as many seeds as there is time for, and lists what failed now and then. */
final class Hunt {
    private static final Defaults ENDLESS =
            Defaults.ofPlainTest(Integer.MAX_VALUE, Integer.MAX_VALUE, RaceRules.OFF);
    /** For a class that comes after others have taken more than their share. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    /** After so many seeds it is clear whether a class has a second thread. */
    private static final int SEEDS_TO_SEE = 5;
    /** A race that the order search has seen 3 times in 30 seeds is unlikely to be absent from so many. */
    private static final int SEEDS_OF_RACE = 60;
    private static final String TOO_LONG =
            "its threads were busy until the time limit of the simulation, but it passes on a plain JVM";
    private final SubjectRunner runner;
    private final RealClocks clocks = RealClocks.real();
    private final Duration budget;
    private final Supplier<List<SuiteClass>> classes;
    private final BooleanSupplier isCanceled;
    private @Nullable OrderDependences dependences;
    private Deadline end = Deadline.NONE;
    private final Map<Class<?>, HuntTable.Worlds> runs = new LinkedHashMap<>();
    private final Map<Class<?>, List<HuntTable.Row>> rows = new LinkedHashMap<>();

    /** A hunt that begins with its first class. */
    Hunt(Duration budget, SubjectRunner runner, Supplier<List<SuiteClass>> classes, BooleanSupplier isCanceled) {
        this.isCanceled = isCanceled;
        this.classes = classes;
        this.runner = runner;
        this.budget = TimeBudget.partOfBuild(budget, System.getProperties());
    }

    /** The first world prepares the JVM, which is no part of the hunt. */
    private Deadline end() {
        if (!end.isSet()) {
            Simulator.seed(0).run(_ -> {
            });
            end = Deadline.after(budget, clocks::nanos);
        }
        return end;
    }

    /** Runs one of so many subjects that are left in its share of the time, and under one seed at least. */
    void run(TestSession session, SuiteClass suite, long subjects) {
        var order = dependences();
        var endless = order.endlessIn(suite);
        var tooLong = Optional.of(endless).filter(ids -> !ids.isEmpty()).flatMap(suite::separated)
                .filter(part -> PlainJvm.results(part, System.getProperties())
                        .filter(plain -> endless.stream().allMatch(plain::passed)
                                && plain.tests().keySet().stream().allMatch(plain::passed))
                        .isPresent());
        if (tooLong.isPresent()) {
            session.refuse(tooLong.get(), TOO_LONG);
            return;
        }
        var deadline = Deadline.after(Collections.max(List.of(end().share(subjects), SHORTEST)), clocks::nanos);
        var record = session.search(suite, ENDLESS, deadline, seen -> seen.seeds() >= SEEDS_TO_SEE && isAlone(seen));
        record.add(order.coverage());
        for (var failing : order.takeFailing(suite)) {
            if (failing.orderDependence().isPresent() || !hasFailed(List.of(record), failing.tests())) {
                runInOrder(session, failing);
            }
        }
        for (var seen : order.takeFailingRuns(suite)) {
            if (!hasFailed(session.soFar().records(), seen.suite().tests())) {
                session.runInOrder(seen.suite(), ENDLESS, new OrderReplay(1, Optional.of(seen.probe())));
            }
        }
    }

    /** One of these tests may reset the state on which the later ones depend, so those that pass run again without it. */
    private void runInOrder(TestSession session, SuiteClass suite) {
        var record = session.runInOrder(suite, ENDLESS,
                new OrderReplay(suite.orderDependence().isPresent() ? SEEDS_TO_SEE : SEEDS_OF_RACE, Optional.empty()));
        var rest = suite.tests().stream().filter(test -> !hasFailed(List.of(record), List.of(test))).toList();
        if (!rest.isEmpty() && rest.size() < suite.tests().size()) {
            runInOrder(session, suite.selecting(rest));
        }
    }

    private static boolean hasFailed(List<TestRecord> records, List<String> tests) {
        return records.stream().flatMap(record -> record.findings().failingRuns().stream())
                .flatMap(finding -> finding.failures().keySet().stream())
                .anyMatch(id -> tests.stream().anyMatch(test -> TestIndex.areRelated(id, test)));
    }

    /** The search for order-dependent tests comes before the first class, and gets half of the time. */
    private OrderDependences dependences() {
        if (dependences == null) {
            var half = end().share(2);
            dependences = new OrderDependences(classes.get(), runner, ENDLESS);
            dependences.search(half, clocks::nanos, isCanceled);
        }
        return dependences;
    }

    /** Adds the result of a class to the table. */
    void add(TestResult result) {
        var type = result.whole().source().subject().type();
        runs.put(type, new HuntTable.Worlds(
                result.records().stream().mapToLong(record -> record.runs(Check.SEEDS)).sum(),
                result.tests().values().stream().flatMap(test -> test.about().stream()).allMatch(Hunt::isAlone)));
        rows.put(type, result.listed().stream().filter(test -> test.outcome().isFailed() && !test.findings().isEmpty())
                .map(Hunt::row).toList());
    }

    private static HuntTable.Row row(TestResult.Verdict test) {
        var first = test.findings().getFirst();
        var plain = PlainJvm.results(first.subject(), System.getProperties())
                .map(results -> results.passed(test.id()) ? "passes"
                        : results.failure(test.id()).isPresent() ? "also fails" : "not reached");
        return new HuntTable.Row(test.about().map(about -> ((About) about).names().legacy()).orElse("*"),
                first.run().seed(),
                FailureCategory.of(first.failureOf(test.id())).toString(), test.failingRuns(test.check()),
                test.source().runs(test.check()),
                plain.orElse("timed out"));
    }

    /** What one thread does alone is the same under each seed: the time is for those that meet. */
    private static boolean isAlone(Tally seen) {
        return seen.tests().entrySet().stream()
                .allMatch(test -> isAlone(test.getValue().tests().get(test.getKey()).about()));
    }

    private static boolean isAlone(Record about) {
        return ((About) about).alone();
    }

    /** Prints the table. */
    void print() {
        var named = new LinkedHashMap<String, HuntTable.Worlds>();
        runs.forEach((type, own) -> named.merge(name(type), own, HuntTable.Worlds::and));
        runner.print(HuntTable.of(named, rows.keySet().stream()
                .flatMap(type -> rows.get(type).stream().map(row -> row.in(name(type)))).toList()));
    }

    /** Returns the simple name of a class, unless another class has it too. */
    private String name(Class<?> type) {
        return runs.keySet().stream().filter(other -> other.getSimpleName().equals(type.getSimpleName())).count() > 1
                ? type.getName() : type.getSimpleName();
    }
}

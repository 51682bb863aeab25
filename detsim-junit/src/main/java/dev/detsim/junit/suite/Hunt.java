package dev.detsim.junit.suite;

import dev.detsim.Simulator;
import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.report.HuntTable;
import dev.detsim.runner.session.HuntResults;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.session.TimeBudget;
import dev.detsim.runner.sweep.RealClocks;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Defaults;
import dev.detsim.runner.verdict.Verdicts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Spends real time on the classes of a suite, each under as many seeds as there is time for, and lists what failed now and then. */
final class Hunt {
    private static final Defaults ENDLESS =
            Defaults.ofPlainTest(Integer.MAX_VALUE, Integer.MAX_VALUE, RaceRules.OFF);
    /** For a class that comes after others have taken more than their share. */
    private static final long SHORTEST = Duration.ofSeconds(1).toNanos();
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
    private @Nullable OrderDependences dependences;
    private OptionalLong end = OptionalLong.empty();
    private final HuntResults results = new HuntResults();

    /** A hunt that begins with its first class. */
    Hunt(Duration budget, SubjectRunner runner, Supplier<List<SuiteClass>> classes) {
        this.classes = classes;
        this.runner = runner;
        this.budget = TimeBudget.partOfBuild(budget, System.getProperties());
    }

    /** The first world prepares the JVM, which is no part of the hunt. */
    private long end() {
        if (end.isEmpty()) {
            Simulator.seed(0).run(_ -> {
            });
            end = OptionalLong.of(clocks.nanos() + budget.toNanos());
        }
        return end.getAsLong();
    }

    /** Runs one of so many subjects that are left in its share of the time, and under one seed at least. */
    Verdicts run(SuiteClass suite, long subjects) throws ReflectiveOperationException {
        var order = dependences();
        var tooLong = Optional.of(order.endlessIn(suite)).filter(ids -> !ids.isEmpty()).flatMap(suite::separated)
                .filter(part -> PlainJvm.failures(part, System.getProperties()).filter(Set::isEmpty).isPresent());
        if (tooLong.isPresent()) {
            return runner.refuse(tooLong.get(), TOO_LONG);
        }
        var share = Math.max((end() - clocks.nanos()) / subjects, SHORTEST);
        var verdicts = runner.runFor(Duration.ofNanos(share), suite, ENDLESS,
                seen -> seen.seeds() >= SEEDS_TO_SEE && isAlone(seen));
        results.addRuns(suite.type(), new HuntTable.Worlds(verdicts.seeds(), isAlone(verdicts)));
        if (verdicts.refusal().isPresent()) {
            return verdicts;
        }
        var ordered = Verdicts.NONE;
        for (var failing : order.takeFailing(suite)) {
            boolean isNews = failing.orderDependence().isPresent()
                    || !FailedWorlds.only(failing.tests(), verdicts).hasFailedTest();
            ordered = isNews ? ordered.and(runInOrder(failing)) : ordered;
        }
        return ordered.and(verdicts.hasFailedTest() ? noted(suite, verdicts) : verdicts);
    }

    /** One of these tests may reset the state on which the later ones depend, so those that pass run again without it. */
    private Verdicts runInOrder(SuiteClass suite) throws ReflectiveOperationException {
        var found = runner.run(suite, ENDLESS,
                seen -> seen.seeds() >= (suite.orderDependence().isPresent() ? SEEDS_TO_SEE : SEEDS_OF_RACE));
        var failing =
                suite.tests().stream().filter(test -> FailedWorlds.only(List.of(test), found).hasFailedTest()).toList();
        if (failing.isEmpty()) {
            return Verdicts.NONE;
        }
        var failed = noted(suite, FailedWorlds.only(failing, found));
        var rest = suite.tests().stream().filter(test -> !failing.contains(test)).toList();
        return rest.isEmpty() ? failed : failed.and(runInOrder(suite.selecting(rest)));
    }

    /** The search for order-dependent tests comes before the first class, and gets half of the time. */
    private OrderDependences dependences() {
        if (dependences == null) {
            var half = Duration.ofNanos(end() - clocks.nanos()).dividedBy(2);
            dependences = new OrderDependences(classes.get(), runner, ENDLESS);
            dependences.search(half, clocks::nanos);
        }
        return dependences;
    }

    private Verdicts noted(SuiteClass suite, Verdicts verdicts) {
        results.addFailures(suite.type(), verdicts, about -> ((About) about).names().legacy(),
                PlainJvm.failures(suite, System.getProperties()));
        return verdicts;
    }

    /** What one thread does alone is the same under each seed: the time is for those that meet. */
    private static boolean isAlone(Tally seen) {
        return seen.tests().entrySet().stream()
                .allMatch(test -> isAlone(test.getValue().tests().get(test.getKey()).about()));
    }

    private static boolean isAlone(Verdicts verdicts) {
        return verdicts.tests().values().stream().allMatch(verdict -> isAlone(verdict.about()));
    }

    private static boolean isAlone(Record about) {
        return ((About) about).alone();
    }

    /** Prints the table. */
    void print() {
        runner.print(results.table());
    }
}

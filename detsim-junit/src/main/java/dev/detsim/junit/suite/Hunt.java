package dev.detsim.junit.suite;

import dev.detsim.Simulator;
import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.report.HuntTable;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.session.TimeBudget;
import dev.detsim.runner.sweep.RealClocks;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Defaults;
import dev.detsim.runner.verdict.Verdicts;
import dev.detsim.runner.verdict.Verdicts.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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
    private final SubjectRunner runner;
    private final RealClocks clocks = RealClocks.real();
    private final Duration budget;
    private final Supplier<List<SuiteClass>> classes;
    private @Nullable OrderDependences dependences;
    private OptionalLong end = OptionalLong.empty();
    private final List<Map.Entry<Class<?>, HuntTable.Row>> rows = new ArrayList<>();
    private final Map<Class<?>, HuntTable.Worlds> worlds = new LinkedHashMap<>();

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
        var share = Math.max((end() - clocks.nanos()) / subjects, SHORTEST);
        var verdicts = runner.runFor(Duration.ofNanos(share), suite, ENDLESS,
                seen -> seen.seeds() >= SEEDS_TO_SEE && isAlone(seen));
        worlds.merge(suite.type(), new HuntTable.Worlds(verdicts.seeds(), isAlone(verdicts)),
                HuntTable.Worlds::and);
        if (verdicts.refusal().isPresent()) {
            return verdicts;
        }
        var ordered = Verdicts.NONE;
        for (var failing : order.takeFailing(suite)) {
            var found = FailedWorlds.only(failing.tests(),
                    runner.run(failing, ENDLESS, seen -> seen.seeds() >= SEEDS_TO_SEE));
            ordered = found.hasFailedTest() ? ordered.and(noted(failing, found)) : ordered;
        }
        return ordered.and(verdicts.hasFailedTest() ? noted(suite, verdicts) : verdicts);
    }

    /** The search for order-dependent tests comes before the first class, and tries orders for a quarter of the time. */
    private OrderDependences dependences() {
        if (dependences == null) {
            long lastOrder = end() - budget.toNanos() * 3 / 4;
            dependences = new OrderDependences(classes.get(), runner, ENDLESS, () -> clocks.nanos() >= lastOrder);
        }
        return dependences;
    }

    private Verdicts noted(SuiteClass suite, Verdicts verdicts) {
        var plain = PlainJvm.failures(suite, System.getProperties());
        verdicts.tests().forEach((id, verdict) -> note(suite, verdicts.seeds(), verdict,
                plain.map(failed -> failed.contains(id) ? "also fails" : "passes").orElse("timed out")));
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

    private void note(SuiteClass suite, long seeds, Verdict verdict, String plain) {
        var name = ((About) verdict.about()).names().legacy();
        if (verdict.outcome().isFailed()
                && rows.stream().noneMatch(row -> row.getKey() == suite.type() && row.getValue().test().equals(name))) {
            var kind = FailureCategory.of(verdict.run().failure().orElseThrow()).toString();
            rows.add(Map.entry(suite.type(),
                    new HuntTable.Row(name, verdict.run().seed(), kind, verdict.failed(), seeds, plain)));
        }
    }

    /** Prints the table. */
    void print() {
        var named = new LinkedHashMap<String, HuntTable.Worlds>();
        worlds.forEach((type, had) -> named.merge(name(type), had, HuntTable.Worlds::and));
        runner.print(HuntTable.of(named, rows.stream().map(row -> row.getValue().in(name(row.getKey()))).toList()));
    }

    /** Returns the simple name of a class, unless another class has it too. */
    private String name(Class<?> type) {
        return worlds.keySet().stream().filter(other -> other.getSimpleName().equals(type.getSimpleName())).count() > 1
                ? type.getName() : type.getSimpleName();
    }
}

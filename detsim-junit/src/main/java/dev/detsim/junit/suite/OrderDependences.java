package dev.detsim.junit.suite;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.search.OrderSearch;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.trial.Defaults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** The order-dependent tests of a flaky-test search. It translates between JUnit's IDs and the names of an {@link OrderSearch}. */
final class OrderDependences {
    private final Map<String, String> nameById = new LinkedHashMap<>();
    private final List<OrderSearch.Dependence> unreported = new ArrayList<>();

    /** Searches the selected tests of these classes. It tries further orders until {@code isOver}. */
    OrderDependences(List<SuiteClass> classes, SubjectRunner runner, Defaults defaults, BooleanSupplier isOver) {
        classes.stream().filter(suite -> suite.framework() != Framework.TESTNG).forEach(suite -> suite.tests()
                .forEach(id -> nameById.put(id, TestSequence.nameOf(suite.type(), id, suite.parameters()))));
        List<String> names = nameById.values().stream().distinct().toList();
        if (names.size() < 2) {
            return;
        }
        SuiteClass any = classes.getFirst();
        runner.print("detsim: running " + Figures.count(names.size(), "test") + " in different orders");
        var search = new OrderSearch(names, (order, seed) -> {
            try {
                return results(
                        runner.probe(new OrderProbe(any.type(), List.copyOf(order), any.parameters()), defaults, seed),
                        order);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot run " + order, e);
            }
        }, isOver);
        runner.print("detsim: tried " + Figures.count(search.explore(), "order") + "; examining the tests that failed");
        unreported.addAll(search.findings());
        runner.print("detsim: found " + Figures.count(unreported.size(), "order-dependent test"));
    }

    /** A failure of a container counts for all of its tests. */
    private SequencedMap<String, Boolean> results(RunResult run, List<String> order) {
        var results = new LinkedHashMap<String, Boolean>();
        var selected = Set.copyOf(order);
        run.tests().forEach((id, verdict) -> {
            boolean hasPassed = verdict.failure().filter(thrown -> !(thrown instanceof TestAbortedException)).isEmpty();
            Stream<String> affected = nameById.containsKey(id) ? Stream.of(nameById.get(id))
                    : hasPassed ? Stream.empty() : nameById.entrySet().stream()
                            .filter(test -> FailedWorlds.areRelated(id, test.getKey())).map(Map.Entry::getValue);
            affected.filter(selected::contains).forEach(name -> results.merge(name, hasPassed, Boolean::logicalAnd));
        });
        return results;
    }

    /** Returns a subject that fails for each order-dependent test of a class. It returns each of them only once. */
    List<SuiteClass> takeFailing(SuiteClass suite) {
        var own = unreported.stream().filter(found -> OrderSearch.classOf(found.test()).equals(suite.type().getName()))
                .toList();
        unreported.removeAll(own);
        return own.stream().map(found -> suite.selecting(nameById.entrySet().stream()
                .filter(test -> test.getValue().equals(found.test())).map(Map.Entry::getKey).toList())
                .ordered(new SuiteClass.Order(found.before(), Optional.of(found.explanation())))).toList();
    }
}

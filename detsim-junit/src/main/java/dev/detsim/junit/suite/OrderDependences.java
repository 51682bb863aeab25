package dev.detsim.junit.suite;

import dev.detsim.RunResult;
import dev.detsim.runner.search.Dependence;
import dev.detsim.runner.search.OrderSearch;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.search.TestRuns;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.trial.Defaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The order-dependent tests of a flaky-test search. It runs the experiments of an {@link OrderSearch}. */
final class OrderDependences implements TestRuns {
    private final List<SuiteClass> classes;
    private final SubjectRunner runner;
    private final Defaults defaults;
    private final TestIndex index = new TestIndex();
    /** The tests that kept their threads busy until the time limit. Each of their runs takes long, so they get no other. */
    private final Set<String> endless = new HashSet<>();
    private final Map<Dependence, List<String>> unreported = new LinkedHashMap<>();

    OrderDependences(List<SuiteClass> classes, SubjectRunner runner, Defaults defaults) {
        this.classes = classes;
        this.runner = runner;
        this.defaults = defaults;
        classes.forEach(suite -> suite.tests()
                .forEach(id -> index.add(id, TestSequence.nameOf(suite.type(), id, suite.parameters()))));
    }

    /** Searches the selected tests of the classes, for about this time. */
    void search(Duration time, LongSupplier clock) {
        List<String> names = index.names(_ -> true);
        if (names.size() > 1) {
            try (var _ = runner.announce("the search for order-dependent tests")) {
                unreported
                        .putAll(new OrderSearch(names, this, line -> runner.print("detsim: " + line)).search(time,
                                clock));
            }
        }
    }

    @Override
    public SequencedMap<String, Boolean> undisturbed(List<String> names, int seed) {
        var run = probe(names, false, seed, false);
        var results = index.results(run, names);
        if (FailureKind.wasBusyUntilTimeLimit(run) && !results.isEmpty()) {
            endless.add(results.lastEntry().getKey());
        }
        return results;
    }

    @Override
    public SequencedMap<String, Boolean> disturbed(List<String> names, int seed) {
        return index.results(probe(names, false, seed, true), names);
    }

    @Override
    public List<String> leavingBusyThreads(List<String> names) {
        return index.names(Set.copyOf(probe(names, true, 0, false).counters().keySet())::contains);
    }

    private RunResult probe(List<String> names, boolean findsLeaks, int seed, boolean isDisturbed) {
        var finite = names.stream().filter(name -> !endless.contains(name)).toList();
        var probe = new OrderProbe(classes.getFirst().type(), finite, classes.getFirst().parameters(), findsLeaks);
        try {
            return runner.probe(probe, defaults, seed, isDisturbed);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot run " + names, e);
        }
    }

    /** Returns the IDs of the tests of a class that were busy until the time limit. */
    Set<String> endlessIn(SuiteClass suite) {
        return index.ids(own(suite, endless)).stream()
                .filter(id -> suite.tests().isEmpty() || suite.tests().contains(id))
                .collect(Collectors.toSet());
    }

    private static List<String> own(SuiteClass suite, Collection<String> names) {
        return names.stream().filter(name -> OrderSearch.classOf(name).equals(suite.type().getName())).toList();
    }

    /** Returns the order-dependent tests of a class, each only once. Tests with the same certain dependence share a subject. */
    List<SuiteClass> takeFailing(SuiteClass suite) {
        var subjects = new ArrayList<SuiteClass>();
        unreported.forEach((found, names) -> {
            var own = own(suite, names);
            var order = new SuiteClass.Order(found.before(),
                    Optional.of(found.explanation()).filter(_ -> found.isCertain()));
            if (names.removeAll(own)) {
                var groups = found.isCertain() ? Stream.of(own) : own.stream().map(List::of);
                groups.forEach(group -> subjects.add(suite.ordered(order).selecting(index.ids(group))));
            }
        });
        return subjects;
    }
}

package dev.detsim.junit.suite;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.run.Refusals;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.search.Dependence;
import dev.detsim.runner.search.OrderReplay;
import dev.detsim.runner.search.OrderSearch;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.search.TestRuns;
import dev.detsim.runner.session.Probes;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.session.TestSession;
import dev.detsim.runner.sweep.FailureKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The order-dependent tests of a flaky-test search. It runs the experiments of an {@link OrderSearch}. */
final class OrderDependences implements TestRuns {
    /** The number of seeds that show how often a test fails in an order on which it certainly depends. */
    private static final int SEEDS_OF_ORDER = 5;
    /** A race that the order search has seen 3 times in 30 seeds is unlikely to be absent from so many. */
    private static final int SEEDS_OF_RACE = 60;
    private static final String TOO_LONG =
            "its threads were busy until the time limit of the simulation, but it passes on a plain JVM";

    private final List<SuiteClass> classes;
    private final SubjectRunner runner;
    private final Probes probes;
    private final TestIndex index = new TestIndex();
    /** The tests that kept their threads busy until the time limit. Each of their runs takes long, so they get no other. */
    private final Set<String> endless = new HashSet<>();
    /** The tests that made a refused call. It ends the run, and would separate the tests before it from those after it. */
    private final Set<String> refused = new HashSet<>();
    private final Map<Dependence, List<String>> unreported = new LinkedHashMap<>();
    /** The failing runs by test ID and failure key. */
    private final Map<List<Object>, Failed> failingRuns = new LinkedHashMap<>();
    private final Map<SuiteClass, Optional<Subject>> tooLong = new HashMap<>();
    private StopReason status = StopReason.COMPLETE;

    private record Failed(String name, List<String> before, OrderReplay.Probe probe) {
    }

    /** A run of the search, and the subject that has the same order up to the failed test. */
    private record FailingRun(SuiteClass suite, OrderReplay.Probe probe) {
    }

    OrderDependences(List<SuiteClass> classes, SubjectRunner runner) {
        this.classes = classes;
        this.runner = runner;
        this.probes = new Probes(runner, Suites.UNLIMITED);
        classes.forEach(suite -> suite.tests()
                .forEach(id -> index.add(id, TestSequence.nameOf(suite.type(), id, suite.parameters()))));
    }

    /** Searches the selected tests of the classes, for about this time. */
    void search(Duration time, BooleanSupplier isCanceled) {
        List<String> names = index.names(_ -> true);
        if (names.size() > 1) {
            var search = new OrderSearch(names, this, line -> runner.print("detsim: " + line), isCanceled);
            probes.during(subject(names, false),
                    () -> unreported.putAll(search.search(time, RealClocks.real()::nanos)));
            status = search.isComplete() ? StopReason.COMPLETE
                    : isCanceled.getAsBoolean() ? StopReason.CANCELED : StopReason.OUT_OF_TIME;
        }
    }

    /** Runs the seeds of a subject, and then the orders in which its tests have failed. */
    void run(TestSession session, SuiteClass suite, Runnable seeds) {
        var part = tooLongIn(suite);
        if (part.isPresent()) {
            session.refuse(part.get(), TOO_LONG);
            return;
        }
        seeds.run();
        var record = session.soFar().records().getLast();
        record.add(new Coverage(Check.TEST_ORDER, status, probes.count(), Optional.empty()));
        for (var failing : takeFailing(suite)) {
            if (failing.orderDependence().isPresent() || !hasFailed(List.of(record), failing.tests())) {
                runInOrder(session, failing);
            }
        }
        for (var seen : takeFailingRuns(suite)) {
            if (!hasFailed(session.soFar().records(), seen.suite().tests())) {
                session.runInOrder(seen.suite(), Suites.UNLIMITED, new OrderReplay(1, Optional.of(seen.probe())));
            }
        }
    }

    /** Returns the tests of a subject that were busy until the time limit, if they pass on a plain JVM. */
    Optional<Subject> tooLongIn(SuiteClass suite) {
        var ids = endlessIn(suite);
        return ids.isEmpty() ? Optional.empty() : tooLong.computeIfAbsent(suite, _ -> suite.separated(ids)
                .filter(part -> PlainJvm.results(part, System.getProperties()).filter(plain -> ids.stream()
                        .allMatch(plain::passed) && plain.tests().keySet().stream().allMatch(plain::passed))
                        .isPresent()));
    }

    /** One of these tests may reset the state on which the later ones depend, so those that pass run again without it. */
    private static void runInOrder(TestSession session, SuiteClass suite) {
        var record = session.runInOrder(suite, Suites.UNLIMITED,
                new OrderReplay(suite.orderDependence().isPresent() ? SEEDS_OF_ORDER : SEEDS_OF_RACE,
                        Optional.empty()));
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

    @Override
    public SequencedMap<String, Boolean> undisturbed(List<String> names, int seed) {
        var run = probe(names, false, seed, false);
        var results = index.results(run, names);
        if (FailureKind.wasBusyUntilTimeLimit(run) && !results.isEmpty()) {
            endless.add(results.lastEntry().getKey());
        } else if (run.failure().orElse(null) instanceof EscapeError && !results.isEmpty()) {
            refused.add(results.lastEntry().getKey());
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
        var subject = subject(
                names.stream().filter(name -> !endless.contains(name) && !refused.contains(name)).toList(), findsLeaks);
        var probe = probes.run(subject, seed, isDisturbed);
        // All tests of a probe share one time limit, and a failure after a refusal may be its consequence.
        probe.run().tests().entrySet().stream().takeWhile(test -> test.getValue().failure()
                .filter(thrown -> FailureKind.of(thrown) == FailureKind.TIME_LIMIT
                        || Refusals.reason(subject, thrown).isPresent())
                .isEmpty())
                .forEach(test -> note(subject.names(), test.getKey(),
                        new OrderReplay.Probe(probe.plan(), probe.run().of(test.getKey()))));
        return probe.run();
    }

    /** Keeps the shortest order for each way in which a test has failed. */
    private void note(List<String> order, String id, OrderReplay.Probe probe) {
        if (Tally.hasFailed(probe.run())) {
            var affected = index.names(test -> TestIndex.areRelated(id, test));
            order.stream().filter(affected::contains).findFirst()
                    .ifPresent(name -> failingRuns.merge(
                            List.of(id, FailureIdentity.of(classes.getFirst()).key(probe.run())),
                            new Failed(name, List.copyOf(order.subList(0, order.indexOf(name))), probe),
                            BinaryOperator.minBy(Comparator.comparingInt(run -> run.before().size()))));
        }
    }

    private OrderProbe subject(List<String> names, boolean findsLeaks) {
        return new OrderProbe(classes.getFirst().type(), names, classes.getFirst().parameters(), findsLeaks);
    }

    /** Returns the runs in which tests of a subject have failed, each only once, whether or not the search could explain them. */
    private List<FailingRun> takeFailingRuns(SuiteClass suite) {
        Predicate<Failed> isOwn = run -> index.ids(own(suite, List.of(run.name()))).stream().anyMatch(suite::includes);
        var taken = failingRuns.values().stream().filter(isOwn).map(run -> new FailingRun(
                suite.ordered(new SuiteClass.Order(run.before(), Optional.empty()))
                        .selecting(index.ids(List.of(run.name()))),
                run.probe())).toList();
        failingRuns.values().removeIf(isOwn);
        return taken;
    }

    /** Returns the IDs of the tests of a class that were busy until the time limit. */
    private Set<String> endlessIn(SuiteClass suite) {
        return index.ids(own(suite, endless)).stream()
                .filter(id -> suite.tests().isEmpty() || suite.tests().contains(id))
                .collect(Collectors.toSet());
    }

    private static List<String> own(SuiteClass suite, Collection<String> names) {
        return names.stream().filter(name -> OrderSearch.classOf(name).equals(suite.type().getName())).toList();
    }

    /** Returns the order-dependent tests of a class, each only once. Tests with the same certain dependence share a subject. */
    private List<SuiteClass> takeFailing(SuiteClass suite) {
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

package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.session.TestSession;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;

/** The sweeps of one {@link TestUnit}, which is usually a top-level class. */
final class ClassRun {
    private final Suites suites;
    private final Class<?> engine;
    /** The class, or the engine's root if all of its tests share a world. */
    private final TestDescriptor top;
    /** The IDs of the leaves that are to be simulated. */
    private final List<String> leaves;
    private @Nullable Discovered discovered;
    private boolean isChecked;
    private Optional<String> obstacle = Optional.empty();
    private boolean hasRun;
    private boolean hasSharedResources;
    private Duration timeSoFar = Duration.ZERO;
    /** What is left to do after its sweeps: it returns the results, or throws what has ended them. Null unless it is between those steps. */
    private @Nullable Function<UnitEvents, Optional<ClassResults>> rest;
    private @Nullable List<SuiteClass> subjects;
    private Digest digest = new Digest(false, 0, List.of());

    /** What the joint run needs of the results. Those are not kept, because they hold the records of all runs. */
    private record Digest(boolean hasFailedInWorld, int worlds, List<String> passedTests) {
    }

    /** The whole unit, and the IDs of the leaves that its engine finds in it without any filter. */
    private record Discovered(SuiteClass whole, Set<String> leaves) {
    }

    ClassRun(Suites suites, TestEngine engine, TestDescriptor top, Predicate<TestDescriptor> isSimulated) {
        this.suites = suites;
        this.engine = engine.getClass();
        this.top = top;
        this.leaves = TestTree.leaves(top).filter(isSimulated).map(leaf -> LastingId.of(leaf.getUniqueId())).toList();
    }

    /** Returns the subject that runs the passed tests of several units in one world. Its name does not depend on their order. */
    static SuiteClass jointly(List<ClassRun> runs) {
        var first = Collections.min(runs, Comparator.comparing(run -> run.type().getName()));
        var tops = runs.stream().flatMap(run -> run.roots().stream()).toList();
        var whole = first.suite(unit(first.engine, tops, runs.stream().mapToInt(ClassRun::worlds).sum()));
        return runs.stream().allMatch(run -> Set.copyOf(run.passedTests()).equals(run.discovered().leaves)) ? whole
                : whole.selecting(runs.stream().flatMap(run -> run.passedTests().stream()).toList());
    }

    private static TestUnit unit(Class<?> engine, List<TestDescriptor> tops, int joined) {
        return new TestUnit(engine, tops.stream().map(node -> node.getUniqueId().toString()).toList(),
                tops.stream().flatMap(node -> TestTree.classOf(node).stream()).map(Class::getName).toList(), Map.of(),
                joined);
    }

    TestDescriptor top() {
        return top;
    }

    /** Returns the unit's top-level nodes. */
    List<TestDescriptor> roots() {
        return top.isRoot() ? List.copyOf(top.getChildren()) : List.of(top);
    }

    /** Returns the class after which the unit is named: its first class, or else that of its engine. */
    Class<?> type() {
        return roots().stream().flatMap(node -> TestTree.classOf(node).stream()).findFirst().orElse(engine);
    }

    /** Runs its sweeps. If it {@code awaitsSearch}, {@link #run} adds the findings of the search of error handling. */
    void start(boolean awaitsSearch) {
        long start = System.nanoTime();
        try {
            whyNotSelectable().ifPresent(reason -> suites.fallBack(type().getName(), leaves.size(), reason));
            rest = whyNotSelectable().isPresent() ? _ -> Optional.empty() : sweep(selection(), awaitsSearch);
        } catch (RuntimeException | Error e) {
            rest = _ -> {
                throw e;
            };
        } finally {
            hasRun = true;
            timeSoFar = Duration.ofNanos(System.nanoTime() - start);
            var _ = Thread.interrupted(); // As in JUnit's engines, an interrupt ends only the current class.
        }
    }

    /** Returns the time that {@link #start} has taken. */
    Duration timeSoFar() {
        return timeSoFar;
    }

    /** Runs what is left of the unit, and returns its results; empty if its engine has to run all of it without simulation. */
    Optional<ClassResults> run(UnitEvents build) {
        if (!hasRun) {
            start(false);
        }
        var finish = requireNonNull(rest);
        rest = null;
        var results = finish.apply(build);
        results.ifPresent(own -> digest =
                new Digest(own.hasFailedInWorld(), own.worlds(), leaves.stream().filter(own::hasPassed).toList()));
        return results;
    }

    /** Returns why the engine would not find the tests in a world. Such a world would skip them all, and the build would pass. */
    Optional<String> whyNotSelectable() {
        if (!isChecked) {
            obstacle = findObstacle();
            isChecked = true;
        }
        return obstacle;
    }

    private Optional<String> findObstacle() {
        if (Stream.of(engine.getConstructors()).noneMatch(each -> each.getParameterCount() == 0)) {
            return Optional.of("its engine " + engine.getName() + " has no public constructor without parameters");
        }
        var all = discovered().leaves;
        boolean isFound = Set.copyOf(leaves).equals(all) || (all.containsAll(leaves)
                && SuiteBody.tests(selection().selecting(leaves)).keySet()
                        .containsAll(leaves.stream().filter(LastingId::selects).toList()));
        return isFound ? Optional.empty()
                : Optional.of("its engine does not find the same tests again by their class or IDs");
    }

    /** Returns the subjects with which {@link #run} starts; none if listing them fails, which that method then reports. */
    List<SuiteClass> subjects() {
        if (subjects == null) {
            try {
                subjects = whyNotSelectable().isPresent() ? List.of() : subjects(selection());
            } catch (RuntimeException | Error e) {
                subjects = List.of();
            }
        }
        return subjects;
    }

    private List<SuiteClass> subjects(SuiteClass selection) {
        var earlier = new FailedWorlds(suites, leaves).earlier(top, selection);
        return earlier.isEmpty() ? worlds(selection) : earlier;
    }

    /** Returns whether other classes may join its world. A rerun must repeat the world in which a test has failed. */
    boolean mayShareWorld() {
        return !subjects().isEmpty() && !suites.options().perMethod()
                && new FailedWorlds(suites, leaves).earlier(top, selection()).isEmpty();
    }

    /** If a test has ended the worlds of all seeds, the tests after it run without it. */
    private Function<UnitEvents, Optional<ClassResults>> sweep(SuiteClass selection, boolean awaitsSearch) {
        var all = discovered().leaves;
        var worlds = subjects(selection);
        // A runner of JUnit 4 can report tests that it has not announced, so only those that are known to be unselected are left out.
        var session = suites
                .open(id -> selection.includes(id) || all.stream().noneMatch(test -> TestIndex.areRelated(id, test)));
        if (awaitsSearch) {
            session.awaitSearch();
        }
        simulate(session, selection, worlds);
        return build -> results(session.finish(), selection, build);
    }

    private Optional<ClassResults> results(TestResult judged, SuiteClass selection, UnitEvents build) {
        new FailedWorlds(suites, leaves).record(judged);
        var own = new ClassResults(top, judged);
        var refused = listRefused(judged, selection, own);
        if (!judged.hasFailed() && judged.refusals().stream().anyMatch(refusal -> refusal.part().isEmpty())
                && judged.refusals().stream().noneMatch(refusal -> refusal.kind().needsProjectJvm())) {
            return Optional.empty();
        } else if (refused.isEmpty() && suites.expectsResults() && !suites.isCanceled() && own.isEmpty()) {
            suites.fallBack(type().getName(), leaves.size(), "its engine has run none of its tests in a simulation");
            return Optional.empty();
        } else if (!suites.isCanceled()) {
            refused.keySet().stream().collect(Collectors.groupingBy(refused::get, TreeMap::new, Collectors.toList()))
                    .forEach(
                            (needsJvm, tests) -> own.addPlain(needsJvm ? ProjectFallback.run(selection.selecting(tests))
                                    : build.runPlainly(selection.selecting(tests))));
        }
        return Optional.of(own);
    }

    /** Adds the refused tests to the closing table, and returns for the ID of each whether it needs the project's own JVM. */
    private Map<String, Boolean> listRefused(TestResult judged, SuiteClass selection, ClassResults own) {
        var refused = new LinkedHashMap<String, Boolean>();
        for (var refusal : judged.refusals()) {
            var added = selection.tests().stream().filter(test -> refusal.appliesTo(test) && !refused.containsKey(test))
                    .toList();
            added.forEach(test -> refused.put(test, refusal.kind().needsProjectJvm()));
            long count = added.stream().filter(test -> !own.hasFailureIn(test)).count();
            if (count > 0) {
                suites.addRefused(refusal.part().map(Subject::qualified).orElse(type().getName()), count, refusal);
            }
        }
        return refused;
    }

    /** Returns the tests that the build has selected. */
    SuiteClass selection() {
        return discovered().whole.selecting(leaves.stream().flatMap(this::selected).toList());
    }

    private Stream<String> selected(String leaf) {
        var dynamic = suites.dynamic(leaf);
        return dynamic.isEmpty() ? Stream.of(leaf) : dynamic.stream();
    }

    private Discovered discovered() {
        if (discovered == null) {
            var unit = top.isRoot() ? unit(engine, roots(), 0) : TestUnit.ofClass(engine);
            var tests = SuiteBody.tests(suite(unit));
            boolean hasJavaNames = unit.isSingleClass() && TestMethod.canRead(top.getUniqueId());
            discovered = new Discovered(suite(hasJavaNames ? unit : unit.naming(tests)), tests.keySet());
        }
        return discovered;
    }

    private SuiteClass suite(TestUnit unit) {
        return new SuiteClass(unit, type(), List.of(), suites.settings(), suites.options().strict(), Optional.empty(),
                new SuiteClass.Order(unit.isSingleClass() ? suites.options().after() : List.of(), Optional.empty()));
    }

    private void simulate(TestSession session, SuiteClass selection, List<SuiteClass> worlds) {
        long classes = suites.left();
        for (int next = 0; next < worlds.size() && !session.isRefused()
                && (next == 0 || !suites.isCanceled()); next++) {
            var world = worlds.get(next);
            long sharing = classes * (worlds.size() - next);
            suites.run(session, world, defaults -> session.runPlain(world, defaults, sharing));
        }
        for (List<String> left = missed(session.soFar(), selection), tried = List.of(); !left.isEmpty()
                && !left.equals(tried) && !suites.isCanceled();) {
            var others = selection.selecting(left);
            suites.run(session, others, defaults -> session.runRest(others, defaults, classes));
            tried = left;
            left = missed(session.soFar(), selection);
        }
        hasSharedResources = session.hasCounted(CounterNames.SHARED_RESOURCES);
        var tests = session.soFar().tests();
        for (String method : selection.tests().stream().filter(id -> !tests.containsKey(id)).toList()) {
            tests.values().stream().filter(test -> test.id().startsWith(method + "/") && test.evidence().isSwept())
                    .reduce((_, last) -> last)
                    .filter(last -> last.outcome() instanceof TestOutcome.Aborted)
                    .ifPresent(last -> session.addGap(last.source(),
                            last.name() + " ends every run before any later invocation of its method"));
        }
    }

    /** Returns the subjects, each of which gets its own worlds. A class whose tests are all selected goes by its own name. */
    private List<SuiteClass> worlds(SuiteClass selection) {
        var planned = suites.plannedTest().flatMap(selection::overlapping);
        if (planned.isPresent()) {
            return List.of((SuiteClass) planned.get());
        } else if (suites.options().perMethod() && selection.unit().isSingleClass()) {
            return selection.tests().stream()
                    .collect(
                            Collectors.groupingBy(selection.names()::methodOf, LinkedHashMap::new, Collectors.toList()))
                    .values().stream().map(selection::selecting).toList();
        }
        return List.of(Set.copyOf(selection.tests()).equals(discovered().leaves) ? discovered().whole : selection);
    }

    /** Returns the tests that no sweep has reached, and that can run alone. An empty suite of JUnit 3 has none. */
    private static List<String> missed(TestResult soFar, SuiteClass selection) {
        return selection.tests().stream().filter(LastingId::selects)
                .filter(test -> soFar.refusals().stream().noneMatch(refusal -> refusal.appliesTo(test)))
                .filter(test -> soFar.tests().values().stream()
                        .noneMatch(verdict -> TestIndex.areRelated(verdict.id(), test)
                                && (verdict.evidence().isSwept()
                                        || (verdict.outcome().isFailed() && test.startsWith(verdict.id())))))
                .toList();
    }

    boolean hasRun() {
        return hasRun;
    }

    boolean hasFailedInWorld() {
        return digest.hasFailedInWorld;
    }

    /** Returns whether Jupiter still had a resource to close when the class had ended. */
    boolean hasSharedResources() {
        return hasSharedResources;
    }

    /** Returns the number of worlds among which one seed has divided the tests. */
    int worlds() {
        return digest.worlds;
    }

    /** Returns the IDs of the leaves that have passed in a simulation, and have no known failure. */
    List<String> passedTests() {
        return digest.passedTests;
    }
}

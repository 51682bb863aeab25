package dev.detsim.junit.suite;

import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.session.TestSession;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.TestResult;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;

/** The sweep of one top-level class; its nodes in the engine's tree only tell what it has found. */
final class ClassRun {
    private final Suites suites;
    private final Framework framework;
    private @Nullable TestResult result;
    private boolean isReal;
    /** The IDs whose results the engine has asked for. */
    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private final Map<String, Result> results = new LinkedHashMap<>();

    ClassRun(Suites suites, Framework framework) {
        this.suites = suites;
        this.framework = framework;
    }

    /** Runs what filters have left of {@code top}, the class. Where a test ended the worlds of all seeds, those after it run without it. */
    void run(TestDescriptor top) {
        var selection = selection(top);
        var failed = new FailedWorlds(suites, leaves(top).toList());
        var all = SuiteBody.tests(selection.selecting(List.of()));
        var earlier = failed.earlier(top);
        var worlds = earlier.isEmpty() ? worlds(selection.type(), selection.tests(), all)
                : earlier.stream().map(selection::selecting).toList();
        // A runner of JUnit 4 can report tests that it has not announced, so only those that are known to be unselected are left out.
        var judged = suites.judge(
                id -> selection.includes(id) || all.stream().noneMatch(test -> TestIndex.areRelated(id, test)),
                session -> simulate(session, selection, worlds));
        result = judged;
        failed.record(judged);
        isReal = !judged.hasFailed() && judged.refusals().stream().anyMatch(refusal -> refusal.part().isEmpty());
        if (!isReal) {
            judged.tests().forEach((id, verdict) -> {
                addContainersOf(UniqueId.parse(id), top, judged);
                results.put(id, Result.of(verdict));
            });
        }
        var plain = new LinkedHashSet<String>();
        for (var refusal : judged.refusals()) {
            long count = selection.tests().stream()
                    .filter(test -> refusal.appliesTo(test) && plain.add(test) && !hasFailureIn(test)).count();
            if (count > 0) {
                suites.addUnsimulated(refusal.part().map(Subject::qualified).orElse(type(top).getName()), count,
                        refusal.reason());
            }
        }
        if (!isReal && !plain.isEmpty()) {
            runPlainly(selection.selecting(List.copyOf(plain)));
        }
    }

    /** A dynamic container has no verdict if one of its tests has ended every run, but the engine needs it to report that test. */
    private void addContainersOf(UniqueId test, TestDescriptor top, TestResult judged) {
        var parent = test.removeLastSegment();
        if (framework == Framework.JUPITER && parent.hasPrefix(top.getUniqueId())
                && !judged.tests().containsKey(parent.toString())
                && top.findByUniqueId(parent).isEmpty()) {
            addContainersOf(parent, top, judged);
            results.putIfAbsent(parent.toString(), Result.ofUnfinishedContainer(parent.getLastSegment().getValue()));
        }
    }

    /** Runs a class that was refused as a whole, if its own engine will not do so. */
    void runAllPlainly(TestDescriptor top) {
        runPlainly(selection(top));
    }

    private void runPlainly(SuiteClass suite) {
        new SuiteBody(suite).runPlainly().forEach((id, plain) -> results.merge(id, plain, Result::and));
    }

    /** Returns what filters have left of a class. */
    SuiteClass selection(TestDescriptor top) {
        return suite(type(top), leaves(top).flatMap(this::selected).toList());
    }

    private void simulate(TestSession session, SuiteClass selection, List<SuiteClass> worlds) {
        var classes = suites.left();
        for (var next = 0; next < worlds.size() && !session.isRefused(); next++) {
            suites.run(session, worlds.get(next), classes * (worlds.size() - next));
        }
        for (List<String> left = missed(session.soFar(), selection), tried = List.of(); !left.isEmpty()
                && !left.equals(tried);) {
            suites.runRest(session, selection.selecting(left), classes);
            tried = left;
            left = missed(session.soFar(), selection);
        }
        var tests = session.soFar().tests();
        for (String method : selection.tests().stream()
                .filter(id -> !tests.containsKey(id) && framework != Framework.VINTAGE).toList()) {
            tests.values().stream().filter(test -> test.id().startsWith(method + "/") && test.evidence().isSwept())
                    .reduce((_, last) -> last)
                    .filter(last -> last.outcome() instanceof TestOutcome.Aborted)
                    .ifPresent(last -> session.addGap(last.source(),
                            last.name() + " ends every run before any later invocation of its method"));
        }
    }

    /** What shares a world. A class of which all is selected goes by its own name. */
    private List<SuiteClass> worlds(Class<?> type, List<String> selected, Set<String> all) {
        var planned = suites.plannedTest().flatMap(suite(type, selected)::overlapping);
        if (planned.isPresent()) {
            return List.of((SuiteClass) planned.get());
        }
        if (suites.options().perMethod()) {
            return selected.stream()
                    .collect(Collectors.groupingBy(test -> TestMethod.of(type, test), LinkedHashMap::new,
                            Collectors.toList()))
                    .values().stream().map(tests -> suite(type, tests)).toList();
        }
        var whole = suite(type, List.of());
        return List.of(Set.copyOf(selected).equals(all) ? whole : suite(type, selected));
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

    private SuiteClass suite(Class<?> type, List<String> tests) {
        return new SuiteClass(framework, type, tests, suites.settings(), suites.options().strict(),
                Optional.empty(), new SuiteClass.Order(
                        suites.options().after(), Optional.empty()));
    }

    private static Stream<String> leaves(TestDescriptor node) {
        return node.getChildren().isEmpty() ? Stream.of(LastingId.of(node.getUniqueId()))
                : node.getChildren().stream().flatMap(ClassRun::leaves);
    }

    private Stream<String> selected(String leaf) {
        var dynamic = suites.dynamic(leaf);
        return dynamic.isEmpty() ? Stream.of(leaf) : dynamic.stream();
    }

    /** The verdict on a test or container; empty if no world came so far. */
    Optional<Result> verdict(UniqueId id) {
        told.add(LastingId.of(id));
        return Optional.ofNullable(results.get(LastingId.of(id)));
    }

    boolean hasRun() {
        return result != null;
    }

    /** The class at the top of a tree. */
    static Class<?> type(TestDescriptor top) {
        return ((ClassSource) top.getSource().orElseThrow()).getJavaClass();
    }

    /** Whether the class cannot run in worlds, and runs as ever. */
    boolean isReal() {
        return isReal;
    }

    /** Returns what failed the class outside its tests, or else a failure for which the engine has had no node so far. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(result).map(judged -> judged.whole().outcome()).filter(TestOutcome::isFailed)
                .flatMap(TestOutcome::thrown)
                .or(() -> results.entrySet().stream()
                        .filter(test -> test.getValue().isFailed() && !told.contains(test.getKey())).findFirst()
                        .flatMap(test -> test.getValue().thrown()));
    }

    /** Returns whether a test, or anything in a container, has failed. Such a node must not be skipped. */
    boolean hasFailureIn(UniqueId node) {
        return hasFailureIn(LastingId.of(node));
    }

    private boolean hasFailureIn(String node) {
        return results.entrySet().stream()
                .anyMatch(test -> test.getValue().isFailed() && (test.getKey() + "/").startsWith(node + "/"));
    }

    /** Whether a test in this container has ended. */
    boolean hasAnyIn(UniqueId container) {
        var inside = LastingId.of(container) + "/";
        return results.keySet().stream().anyMatch(id -> id.startsWith(inside));
    }

    /** The children of a node that came to be while it ran, in their order. */
    List<UniqueId> dynamic(TestDescriptor node) {
        var known = node.getChildren().stream().map(child -> LastingId.of(child.getUniqueId()))
                .collect(Collectors.toSet());
        var parent = LastingId.of(node.getUniqueId());
        return results.keySet().stream().filter(id -> !known.contains(id)).map(UniqueId::parse)
                .filter(id -> id.removeLastSegment().toString().equals(parent)).toList();
    }

    /** What was seen of a test or container that has a verdict. */
    About about(UniqueId id) {
        return verdict(id).orElseThrow().about();
    }
}

package dev.detsim.junit.suite;

import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import dev.detsim.runner.verdict.Verdicts.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
    private @Nullable Verdicts verdicts;

    ClassRun(Suites suites, Framework framework) {
        this.suites = suites;
        this.framework = framework;
    }

    /** Runs what filters have left of {@code top}, the class. Where a test ended the worlds of all seeds, those after it run without it. */
    void run(TestDescriptor top) {
        var type = type(top);
        var selected = leaves(top).flatMap(this::selected).toList();
        var classes = suites.left();
        var failed = new FailedWorlds(suites, leaves(top).toList());
        var earlier = failed.earlier(top);
        earlier.forEach(tests -> run(suite(type, tests), failed,
                suite -> FailedWorlds.only(selected, suites.run(suite, classes))));
        var worlds = earlier.isEmpty() ? worlds(type, selected) : List.<SuiteClass>of();
        for (var next = 0; next < worlds.size(); next++) {
            var subjects = classes * (worlds.size() - next);
            run(worlds.get(next), failed, suite -> suites.run(suite, subjects));
        }
        for (var left = missed(selected); !left.isEmpty() && !isReal(); left = missed(selected)) {
            run(suite(type, left), failed, suite -> suites.runRest(suite, classes));
            if (missed(selected).equals(left)) {
                return;
            }
        }
    }

    /** What shares a world. A class of which all is selected goes by its own name. */
    private List<SuiteClass> worlds(Class<?> type, List<String> selected) {
        if (suites.options().perMethod()) {
            return selected.stream()
                    .collect(Collectors.groupingBy(test -> TestMethod.of(type, test), LinkedHashMap::new,
                            Collectors.toList()))
                    .values().stream().map(tests -> suite(type, tests)).toList();
        }
        var whole = suite(type, List.of());
        return List.of(Set.copyOf(selected).equals(SuiteBody.tests(whole)) ? whole : suite(type, selected));
    }

    private void run(SuiteClass suite, FailedWorlds failed, Function<SuiteClass, Verdicts> how) {
        if (!isReal()) {
            var found = how.apply(suite);
            failed.record(suite, found);
            verdicts = verdicts == null ? found : verdicts.and(found);
        }
    }

    /** The tests on which there is no verdict, nor on what contains them, and that can run alone. An empty suite of JUnit 3 has none. */
    private List<String> missed(List<String> selected) {
        return selected.stream().filter(LastingId::selects).filter(test -> tests().keySet().stream().noneMatch(
                id -> id.equals(test) || id.startsWith(test + "/") || test.startsWith(id + "/"))).toList();
    }

    private SuiteClass suite(Class<?> type, List<String> tests) {
        return new SuiteClass(framework, type, tests, suites.settings(), suites.options().strict(),
                Optional.empty());
    }

    private static Stream<String> leaves(TestDescriptor node) {
        return node.getChildren().isEmpty() ? Stream.of(LastingId.of(node.getUniqueId()))
                : node.getChildren().stream().flatMap(ClassRun::leaves);
    }

    private Stream<String> selected(String leaf) {
        var dynamic = suites.dynamic(leaf);
        return dynamic.isEmpty() ? Stream.of(leaf) : dynamic.stream();
    }

    private Map<String, Verdict> tests() {
        return verdicts == null ? Map.of() : verdicts.tests();
    }

    /** The verdict on a test or container; empty if no world came so far. */
    Optional<Verdict> verdict(UniqueId id) {
        return Optional.ofNullable(tests().get(LastingId.of(id)));
    }

    boolean hasRun() {
        return verdicts != null;
    }

    /** The class at the top of a tree. */
    static Class<?> type(TestDescriptor top) {
        return ((ClassSource) top.getSource().orElseThrow()).getJavaClass();
    }

    /** Whether the class cannot run in worlds, and runs as ever. */
    boolean isReal() {
        return verdicts != null && verdicts.refusal().isPresent();
    }

    /** What failed the sweep as a whole, where that was none of the tests. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(verdicts).filter(all -> !all.hasFailedTest()).map(Verdicts::whole)
                .filter(TestOutcome::isFailed).flatMap(TestOutcome::thrown);
    }

    /** Whether a test in this container has ended. */
    boolean hasAnyIn(UniqueId container) {
        var inside = LastingId.of(container) + "/";
        return tests().keySet().stream().anyMatch(id -> id.startsWith(inside));
    }

    /** The children of a node that came to be while it ran, in their order. */
    List<UniqueId> dynamic(TestDescriptor node) {
        var known = node.getChildren().stream().map(child -> LastingId.of(child.getUniqueId()))
                .collect(Collectors.toSet());
        var parent = LastingId.of(node.getUniqueId());
        return tests().keySet().stream().filter(id -> !known.contains(id)).map(UniqueId::parse)
                .filter(id -> id.removeLastSegment().toString().equals(parent)).toList();
    }

    /** What was seen of a test or container that has a verdict. */
    About about(UniqueId id) {
        return (About) verdict(id).orElseThrow().about();
    }
}

package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
    /** The tests that cannot be simulated, although the rest of the class can. */
    private final Set<String> refused = new LinkedHashSet<>();
    private final Map<String, Result> results = new LinkedHashMap<>();

    ClassRun(Suites suites, Framework framework) {
        this.suites = suites;
        this.framework = framework;
    }

    /** Runs what filters have left of {@code top}, the class. Where a test ended the worlds of all seeds, those after it run without it. */
    void run(TestDescriptor top) {
        var selected = selection(top).tests();
        simulate(top, selected);
        var plain = selected.stream().filter(this::isRefused).toList();
        if (isReal()) {
            results.clear();
            suites.addUnsimulated(type(top).getName(), selected.size(),
                    requireNonNull(verdicts).refusal().orElseThrow());
        } else if (!plain.isEmpty()) {
            runPlainly(suite(type(top), plain));
        }
    }

    /** Runs a class that was refused as a whole, if its own engine will not do so. */
    void runAllPlainly(TestDescriptor top) {
        runPlainly(selection(top));
    }

    private void runPlainly(SuiteClass suite) {
        new SuiteBody(suite).runPlainly().forEach((id, result) -> results.merge(id, result, Result::and));
    }

    /** Returns what filters have left of a class. */
    SuiteClass selection(TestDescriptor top) {
        return suite(type(top), leaves(top).flatMap(this::selected).toList());
    }

    private boolean isRefused(String test) {
        return refused.stream().anyMatch(method -> TestIndex.areRelated(method, test));
    }

    private void simulate(TestDescriptor top, List<String> selected) {
        var type = type(top);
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
            if (found.refusedPart().orElse(null) instanceof SuiteClass part) {
                refused.addAll(part.tests());
                suites.addUnsimulated(part.qualified(), part.tests().size(), found.refusal().orElseThrow());
                found = Verdicts.NONE;
            } else if (!suite.before().isEmpty() && !suite.tests().isEmpty()) {
                found = FailedWorlds.only(suite.tests(), found);
            }
            failed.record(suite, found);
            verdicts = verdicts == null ? found : verdicts.and(found);
            verdicts.tests().forEach((id, verdict) -> results.put(id, Result.of(verdict)));
        }
    }

    /** The tests on which there is no verdict, nor on what contains them, and that can run alone. An empty suite of JUnit 3 has none. */
    private List<String> missed(List<String> selected) {
        return selected.stream().filter(LastingId::selects).filter(test -> !isRefused(test))
                .filter(test -> results.keySet().stream().noneMatch(
                        id -> TestIndex.areRelated(id, test)))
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
        return Optional.ofNullable(results.get(LastingId.of(id)));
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

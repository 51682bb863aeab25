package dev.detsim.junit.suite;

import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.junit.host.Lifecycle;
import dev.detsim.junit.plain.PlainLauncher;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.sweep.FailureKey;
import dev.detsim.runner.sweep.PlainLaunch;
import dev.detsim.runner.sweep.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A top-level class with ordinary tests, all of which run in the world of a seed, one after the other.
 *
 * @param framework  what it is written for
 * @param type       the class
 * @param tests      the unique ids of the tests that are selected; empty for all
 * @param parameters the configuration parameters of the platform
 * @param strict     whether it fails by what a plain JVM ignores, too
 * @param last       the unique id of the test with which the run ends; empty if it ends with the class
 * @param order      the tests that run before these
 */
record SuiteClass(Framework framework, Class<?> type, List<String> tests, Map<String, String> parameters,
        boolean strict, Optional<String> last, Order order) implements Subject {
    /** So many methods are called by their names. */
    private static final int NAMED = 3;

    /**
     * The tests that run first, as the names of a {@link TestSequence}.
     *
     * @param dependence what the search for order-dependent tests has found out about them
     */
    record Order(List<String> before, Optional<String> dependence) {
    }

    SuiteClass selecting(List<String> others) {
        return new SuiteClass(framework, type, others, parameters, strict, last, order);
    }

    SuiteClass ordered(Order other) {
        return new SuiteClass(framework, type, tests, parameters, strict, last, other);
    }

    @Override
    public List<String> before() {
        return order.before();
    }

    @Override
    public Optional<String> orderDependence() {
        return order.dependence();
    }

    @Override
    public Map<String, Optional<FailureKey>> runPlainly() {
        return new SuiteBody(this).runPlainly().entrySet().stream().filter(test -> !test.getValue().isAborted())
                .collect(Collectors.toMap(Map.Entry::getKey, test -> test.getValue().thrown().map(FailureKey::of)));
    }

    @Override
    public Optional<PlainLaunch> plainLaunch() {
        return Optional.of(new PlainLaunch(PlainLauncher.class, tests, parameters)).filter(_ -> before().isEmpty());
    }

    @Override
    public boolean hasOnly(Predicate<String> ids) {
        return !tests.isEmpty() && tests.stream().allMatch(ids);
    }

    @Override
    public boolean includes(String test) {
        return tests.isEmpty() || tests.stream().anyMatch(own -> TestIndex.areRelated(own, test));
    }

    @Override
    public Optional<Subject> overlapping(String name) {
        var whole = selecting(List.of());
        if (Subject.super.overlapping(name).isPresent() || name.equals(type.getName())) {
            return Subject.super.overlapping(name).or(() -> Optional.of(whole));
        } else if (!name.startsWith(type.getName() + ".")) {
            return Optional.empty();
        }
        var all = SuiteBody.tests(whole).stream().sorted().toList();
        var named = selecting(Stream.of(name.substring(type.getName().length() + 1).split("\\+"))
                .flatMap(method -> all.stream()
                        .filter(id -> PlanText.test(TestMethod.of(type, id).name()).equals(PlanText.test(method))))
                .toList());
        boolean hasAll = PlanText.test(named.qualified()).equals(PlanText.test(name));
        return hasAll && named.tests.stream().anyMatch(this::includes) ? Optional.of(named) : Optional.empty();
    }

    /** Returns empty if one of the IDs is that of a class, or if no method would be left. */
    @Override
    public Optional<Subject> separated(Set<String> ids) {
        Set<String> all = SuiteBody.tests(selecting(List.of()));
        List<String> methods =
                all.stream().filter(method -> ids.stream().anyMatch(id -> isIn(id, method))).sorted().toList();
        boolean isPossible = methods.size() < all.size() && !Couplings.hasFixedOrder(type, parameters)
                && all.stream().allMatch(LastingId::selects)
                && ids.stream().allMatch(id -> methods.stream().anyMatch(method -> isIn(id, method)));
        return isPossible ? Optional.of(selecting(methods)) : Optional.empty();
    }

    private static boolean isIn(String id, String method) {
        return id.equals(method) || id.startsWith(method + "/");
    }

    @Override
    public Optional<String> method() {
        return tests.isEmpty() ? Optional.empty()
                : Optional.of(tests.stream().map(id -> TestMethod.of(type, id).name()).distinct()
                        .collect(Collectors.joining("+")));
    }

    /** Of a long list of methods a line would show nothing else. */
    @Override
    public String spoken() {
        return tests.size() <= NAMED ? Subject.super.spoken()
                : "%s (%d of its tests)".formatted(type.getName().substring(type.getName().lastIndexOf('.') + 1),
                        tests.size());
    }

    /** A nested class that is inherited is found only with the class that inherits it. */
    @Override
    public Map<String, List<String>> selected() {
        var selected = new LinkedHashMap<String, List<String>>();
        tests.stream().map(id -> TestMethod.of(type, id)).distinct().forEach(method -> {
            selected.computeIfAbsent(method.type(), _ -> new ArrayList<>()).add(method.name());
            if (!method.type().startsWith(type.getName())) {
                selected.computeIfAbsent(type.getName(), _ -> new ArrayList<>()).add(method.name());
            }
        });
        return selected.isEmpty() ? Subject.super.selected() : selected;
    }

    @Override
    public String id() {
        return qualified() + tests + (before().isEmpty() ? "" : " after " + before());
    }

    /** Jupiter puts the types of the parameters behind a name, if only to say that there are none. */
    @Override
    public Optional<String> qualified(String test, Record about) {
        var seen = (About) about;
        return !seen.type().isTest() ? Optional.empty()
                : Optional.of(TestMethod.of(type, test).type() + "." + seen.names().legacy().replace("()", ""));
    }

    @Override
    public SuiteClass endingWith(String test) {
        return new SuiteClass(framework, type, tests, parameters, strict, Optional.of(test), order);
    }

    @Override
    public Optional<List<String>> setUpMethods() {
        return Optional.of(Lifecycle.namesBefore(type));
    }

    @Override
    public boolean isOrdinary() {
        return true;
    }

    /** A JVM that lacks the engine says so here, before there is a world: that it cannot run the tests is no course of a seed. */
    @Override
    public SimBody body() {
        framework.engine();
        return new SuiteBody(this);
    }
}

package dev.detsim.junit.suite;

import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.junit.host.Lifecycle;
import dev.detsim.junit.plain.PlainLauncher;
import dev.detsim.runner.search.OrderSearch;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.sweep.FailureKey;
import dev.detsim.runner.sweep.PlainLaunch;
import dev.detsim.runner.sweep.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.UniqueId;

/**
 * A top-level class with ordinary tests, all of which run in the world of a seed, one after the other.
 *
 * @param unit       its engine, and any other classes in the same world
 * @param type       the class
 * @param tests      the unique ids of the tests that are selected; empty for all
 * @param parameters the configuration parameters of the platform
 * @param strict     whether it fails by what a plain JVM ignores, too
 * @param last       the unique id of the test with which the run ends; empty if it ends with the class
 * @param order      the tests that run before these
 */
record SuiteClass(TestUnit unit, Class<?> type, List<String> tests, Map<String, String> parameters,
        boolean strict, Optional<String> last, Order order) implements Subject {
    /** So many methods are called by their names. */
    private static final int NAMED = 3;
    private static final String TEARDOWN = "all classes";

    /**
     * The tests that run first, as the names of a {@link TestSequence}.
     *
     * @param dependence what the search for order-dependent tests has found out about them
     */
    record Order(List<String> before, Optional<String> dependence) {
    }

    SuiteClass selecting(List<String> others) {
        return new SuiteClass(unit, type, others, parameters, strict, last, order);
    }

    SuiteClass ordered(Order other) {
        return new SuiteClass(unit, type, tests, parameters, strict, last, other);
    }

    /** Returns the names of the top-level classes that run in its world. */
    List<String> classNames() {
        return Stream
                .of(Stream.of(type.getName()), unit.classes().stream(), before().stream().map(OrderSearch::classOf))
                .flatMap(names -> names).distinct().toList();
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
        var ids = unit.hasJavaNames() ? tests : unit.roots();
        return Optional.of(new PlainLaunch(PlainLauncher.class, ids, parameters)).filter(_ -> before().isEmpty());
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
        if (Subject.super.overlapping(name).isPresent() || unit.isTeardown()) {
            return Subject.super.overlapping(name);
        } else if (name.equals(type.getName())
                || unit.classes().stream().anyMatch(member -> (name + ".").startsWith(member + "."))) {
            return Optional.of(whole);
        } else if (!name.startsWith(type.getName() + (unit.hasJavaNames() ? "." : "["))) {
            return Optional.empty();
        }
        var listed = "+"
                + PlanText.test(
                        name.substring(type.getName().length() + 1, name.length() - (unit.hasJavaNames() ? 0 : 1)))
                + "+";
        ToIntFunction<String> position = id -> listed.indexOf("+" + PlanText.test(nameOf(id)) + "+");
        var named = selecting(SuiteBody.tests(whole).keySet().stream().filter(id -> position.applyAsInt(id) >= 0)
                .sorted(Comparator.comparingInt(position).thenComparing(Comparator.naturalOrder())).toList());
        boolean hasAll = PlanText.test(named.qualified()).equals(PlanText.test(name));
        return hasAll && named.tests.stream().anyMatch(this::includes) ? Optional.of(named) : Optional.empty();
    }

    /** Returns empty if one of the IDs is that of a class, or if no method would be left. A suite is separated by whole classes. */
    @Override
    public Optional<Subject> separated(Set<String> refused) {
        Set<String> all = SuiteBody.tests(selecting(List.of())).keySet();
        var ids = refused.stream().flatMap(id -> withClassInSuite(id, all)).toList();
        List<String> methods =
                all.stream().filter(method -> ids.stream().anyMatch(id -> isIn(id, method))).sorted().toList();
        boolean isPossible =
                unit.isSingleClass() && methods.size() < all.size() && !Couplings.hasFixedOrder(type, parameters)
                        && all.stream().allMatch(LastingId::selects) && !ids.isEmpty()
                        && ids.stream().allMatch(id -> methods.stream().anyMatch(method -> isIn(id, method)));
        return isPossible ? Optional.of(selecting(methods)) : Optional.empty();
    }

    private static Stream<String> withClassInSuite(String id, Set<String> all) {
        if (id.isEmpty() || !TestTree.isInSuite(UniqueId.parse(id))) {
            return Stream.of(id);
        }
        var top = TestTree.topLevelOf(UniqueId.parse(id)).toString();
        return all.stream().filter(test -> isIn(test, top));
    }

    private static boolean isIn(String id, String method) {
        return id.equals(method) || id.startsWith(method + "/");
    }

    /** Returns the method of a test, whatever part of it the ID is about. */
    TestMethod methodOf(String id) {
        return unit.methodOf(id).orElseGet(() -> TestMethod.of(type, id));
    }

    private String nameOf(String id) {
        var method = methodOf(id);
        return unit.hasJavaNames() || method.type().isEmpty() || method.type().equals(type.getName()) ? method.name()
                : simple(method.type()) + "." + method.name();
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    @Override
    public Optional<String> method() {
        if (unit.isTeardown()) {
            return Optional.of(TEARDOWN);
        }
        return tests.isEmpty() ? Optional.empty()
                : Optional.of(tests.stream().map(this::nameOf).distinct().collect(Collectors.joining("+")));
    }

    /** Names that are not those of Java methods stand in brackets, as in {@code pkg.SeatSpec[sells a seat once]}. */
    @Override
    public String qualified() {
        return type.getName() + method()
                .map(name -> unit.hasJavaNames() ? "." + name : "[" + name + "]").orElse("");
    }

    /** Of a long list of methods a line would show nothing else. */
    @Override
    public String spoken() {
        var name = simple(type.getName());
        if (unit.isTeardown() || (tests.isEmpty() && unit.classes().size() > 1)) {
            return "%s (%s in one world)".formatted(name,
                    unit.classes().size() > 1 ? unit.classes().size() + " classes" : "all tests");
        }
        return tests.size() <= NAMED ? name + qualified().substring(type.getName().length())
                : "%s (%d of its tests)".formatted(name, tests.size());
    }

    /** Without classes, a replay script selects the tests by their IDs. */
    @Override
    public Map<String, List<String>> replayed() {
        return selected().isEmpty() ? wholly(unit.roots()) : selected();
    }

    private static Map<String, List<String>> wholly(List<String> names) {
        var selected = new LinkedHashMap<String, List<String>>();
        names.forEach(name -> selected.put(name, List.of()));
        return selected;
    }

    /**
     * A nested class that is inherited is found only with the class that inherits it. If a build tool cannot select the tests by name, it
     * runs their whole class, which is divided in the same way again.
     */
    @Override
    public Map<String, List<String>> selected() {
        if (!unit.isSingleClass()) {
            return wholly(unit.hasOnlyClasses() ? unit.classes() : List.of());
        } else if (!unit.hasJavaNames() && !tests.stream().allMatch(id -> methodOf(id).type().equals(type.getName()))) {
            return wholly(List.of(type.getName()));
        }
        var selected = new LinkedHashMap<String, List<String>>();
        tests.stream().map(this::methodOf).distinct().forEach(method -> {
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
        if (!seen.type().isTest()) {
            return Optional.empty();
        }
        return Optional.of(TestMethod.canRead(UniqueId.parse(test))
                ? TestMethod.of(type, test).type() + "." + seen.names().legacy().replace("()", "")
                : classOf(seen) + "[" + seen.names().legacy() + "]");
    }

    /** A container is listed under its own class if the world has several. */
    @Override
    public String nameOf(String test, Optional<Record> about) {
        boolean isInOtherClass =
                about.isPresent() && (!unit.isSingleClass() || TestTree.isInSuite(UniqueId.parse(test)));
        return about.flatMap(known -> qualified(test, known))
                .orElse(isInOtherClass ? classOf((About) about.get())
                        : unit.isTeardown() ? qualified() : type.getName());
    }

    private String classOf(About test) {
        return test.source().flatMap(TestTree::classNameOf).orElse(type.getName());
    }

    @Override
    public SuiteClass endingWith(String test) {
        return new SuiteClass(unit, type, tests, parameters, strict, Optional.of(test), order);
    }

    @Override
    public Optional<List<String>> setUpMethods() {
        return unit.hasJavaNames() ? Optional.of(Lifecycle.namesBefore(type)) : Optional.empty();
    }

    @Override
    public boolean isOrdinary() {
        return true;
    }

    /** A JVM that lacks the engine says so here, before there is a world: that it cannot run the tests is no course of a seed. */
    @Override
    public SimBody body() {
        var _ = unit.newEngine();
        QuarkusTests.load(classNames());
        return new SuiteBody(this);
    }
}

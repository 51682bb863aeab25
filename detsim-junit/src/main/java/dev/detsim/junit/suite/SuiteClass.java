package dev.detsim.junit.suite;

import dev.detsim.SimBody;
import dev.detsim.junit.host.Lifecycle;
import dev.detsim.junit.plain.PlainLauncher;
import dev.detsim.runner.common.PlainLaunch;
import dev.detsim.runner.common.SharingSubject;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.search.OrderSearch;
import dev.detsim.runner.search.TestIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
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
        boolean strict, Optional<String> last, Order order) implements SharingSubject {
    /**
     * The tests that run first, as the names of a {@link TestSequence}.
     *
     * @param dependence what the search for order-dependent tests has found out about them
     * @param isJudged   whether they get results too
     */
    record Order(List<String> before, Optional<String> dependence, boolean isJudged) {
        Order(List<String> before, Optional<String> dependence) {
            this(before, dependence, false);
        }
    }

    @Override
    public Subject after(List<SharingSubject> earlier) {
        return ordered(new Order(namesOf(earlier), Optional.empty(), false));
    }

    @Override
    public Subject with(List<SharingSubject> earlier) {
        return ordered(new Order(namesOf(earlier), Optional.empty(), true));
    }

    private static List<String> namesOf(List<SharingSubject> classes) {
        return classes.stream().flatMap(subject -> ((SuiteClass) subject).namesInSequence().stream()).toList();
    }

    private List<String> namesInSequence() {
        return tests.isEmpty() ? List.of(type.getName())
                : tests.stream().map(id -> TestSequence.nameOf(type, id, parameters)).distinct().toList();
    }

    /** Returns whether a {@link TestSequence} can run exactly the selected tests, and {@code detsim.after} can name them. */
    boolean fitsInSequence() {
        var names = namesInSequence();
        return tests.isEmpty() || (names.stream().allMatch(name -> name.contains("#") && !name.contains(","))
                && SuiteBody.tests(selecting(List.of())).keySet().stream()
                        .filter(id -> names.contains(TestSequence.nameOf(type, id, parameters)))
                        .collect(Collectors.toSet()).equals(Set.copyOf(tests)));
    }

    @Override
    public boolean owns(String test) {
        return !test.isEmpty() && UniqueId.parse(test).getSegments().stream().skip(1).limit(1)
                .anyMatch(top -> top.getValue().equals(type.getName()));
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
    public Map<String, Optional<Throwable>> runPlainly() {
        return new SuiteBody(this).runPlainly().entrySet().stream().filter(test -> !test.getValue().isAborted())
                .collect(Collectors.toMap(Map.Entry::getKey, test -> test.getValue().thrown()));
    }

    @Override
    public Optional<PlainLaunch> plainLaunch() {
        var ids = unit.hasJavaNames() ? tests : unit.roots();
        return !before().isEmpty() ? Optional.empty() : Optional.of(new PlainLaunch(PlainLauncher.class,
                PlainLauncher.classes(), ids, List.copyOf(SuiteBody.tests(this).keySet()), parameters));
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
        return SharingSubject.super.overlapping(name).or(() -> names().otherSelection(name));
    }

    @Override
    public int parts() {
        return Math.max(1 + (int) before().stream().map(OrderSearch::classOf).distinct().count(), unit.joined());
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

    /** A plan names its tests, so tests with one name stay together. */
    @Override
    public Map<String, Subject> singleTests() {
        var single = new LinkedHashMap<String, Subject>();
        var byName = SuiteBody.tests(this).keySet().stream().filter(LastingId::selects)
                .collect(Collectors.groupingBy(id -> selecting(List.of(id)).qualified(), TreeMap::new,
                        Collectors.toList()));
        byName.values().forEach(ids -> ids.forEach(id -> single.put(id, selecting(ids.stream().sorted().toList()))));
        return single;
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

    SuiteNames names() {
        return new SuiteNames(this);
    }

    @Override
    public Optional<String> method() {
        return names().method();
    }

    @Override
    public String qualified() {
        return names().qualified();
    }

    @Override
    public String spoken() {
        return names().displayName();
    }

    @Override
    public Map<String, List<String>> replayed() {
        return names().forReplayScript();
    }

    @Override
    public Map<String, List<String>> selected() {
        return names().forBuildTool();
    }

    @Override
    public String id() {
        return qualified() + tests + (before().isEmpty() ? "" : " after " + before());
    }

    @Override
    public Optional<String> qualified(String test, Record about) {
        return names().ofTest(test, (About) about);
    }

    @Override
    public String nameOf(String test, Optional<Record> about) {
        return names().ofNode(test, about.map(About.class::cast));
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

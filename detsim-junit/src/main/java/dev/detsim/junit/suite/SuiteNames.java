package dev.detsim.junit.suite;

import dev.detsim.core.plan.PlanText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.junit.platform.engine.UniqueId;

/**
 * The names of a {@link SuiteClass} and its tests in reports, plans and commands. Names that are not those of Java methods stand in brackets,
 * as in {@code pkg.SeatSpec[sells a seat once]}.
 */
record SuiteNames(SuiteClass suite) {
    /** Maximum number of methods that a display name lists. */
    private static final int MOST_LISTED = 3;
    private static final String JOINT = "all classes";

    /** Returns whether the test of a plan is a joint run. */
    static boolean isJoint(String planned) {
        return PlanText.test(planned).endsWith(PlanText.test("[" + JOINT + "]"));
    }

    private TestUnit unit() {
        return suite.unit();
    }

    private String className() {
        return suite.type().getName();
    }

    /** Returns the names of the selected methods; empty for the whole class. */
    Optional<String> method() {
        if (unit().isJoint()) {
            return Optional.of(JOINT);
        }
        return suite.tests().isEmpty() ? Optional.empty()
                : Optional.of(suite.tests().stream().map(this::methodName).distinct().collect(Collectors.joining("+")));
    }

    /** Returns the name under which plans and reports know the selection. */
    String qualified() {
        return className() + method().map(name -> unit().hasJavaNames() ? "." + name : "[" + name + "]").orElse("");
    }

    /** Returns a name that is short enough for a line of the console. */
    String displayName() {
        var name = simple(className());
        int classes = unit().classes().size();
        int tests = suite.tests().size();
        if (unit().isJoint() || (tests == 0 && classes > 1)) {
            return "%s (%s in one world)".formatted(name, classes > 1 ? classes + " classes" : "all tests");
        }
        return tests <= MOST_LISTED ? name + qualified().substring(className().length())
                : "%s (%d of its tests)".formatted(name, tests);
    }

    /** Returns the selection of the same unit that has this {@link #qualified} name, if it has a test in common with this one. */
    Optional<SuiteClass> otherSelection(String name) {
        var whole = suite.selecting(List.of());
        boolean hasJavaNames = unit().hasJavaNames();
        if (unit().isJoint()) {
            return Optional.empty();
        } else if (name.equals(className())
                || unit().classes().stream().anyMatch(member -> (name + ".").startsWith(member + "."))) {
            return Optional.of(whole);
        } else if (!name.startsWith(className() + (hasJavaNames ? "." : "["))) {
            return Optional.empty();
        }
        var methods = name.substring(className().length() + 1, name.length() - (hasJavaNames ? 0 : 1));
        var listed = "+" + PlanText.test(methods) + "+";
        ToIntFunction<String> position = id -> listed.indexOf("+" + PlanText.test(methodName(id)) + "+");
        var named = suite.selecting(SuiteBody.tests(whole).keySet().stream().filter(id -> position.applyAsInt(id) >= 0)
                .sorted(Comparator.comparingInt(position).thenComparing(Comparator.naturalOrder())).toList());
        boolean hasAll = PlanText.test(named.qualified()).equals(PlanText.test(name));
        return hasAll && named.tests().stream().anyMatch(suite::includes) ? Optional.of(named) : Optional.empty();
    }

    /** Returns the method of a test, whatever part of it the ID is about. */
    TestMethod methodOf(String id) {
        return unit().methodOf(id).orElseGet(() -> TestMethod.of(suite.type(), id));
    }

    private String methodName(String id) {
        var method = methodOf(id);
        return unit().hasJavaNames() || method.type().isEmpty() || method.type().equals(className()) ? method.name()
                : simple(method.type()) + "." + method.name();
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    /** Returns the selection for a replay script, which selects tests without classes by their IDs. */
    Map<String, List<String>> forReplayScript() {
        var selected = forBuildTool();
        return selected.isEmpty() ? wholly(unit().roots()) : selected;
    }

    /**
     * Returns the methods to select, by class. An inherited nested class is found only with the class that inherits it. If a build tool cannot
     * select the tests by name, it runs their whole class, which is divided in the same way again.
     */
    Map<String, List<String>> forBuildTool() {
        if (!unit().isSingleClass()) {
            return wholly(unit().hasOnlyClasses() ? unit().classes() : List.of());
        } else if (suite.tests().isEmpty() || (!unit().hasJavaNames()
                && !suite.tests().stream().allMatch(id -> methodOf(id).type().equals(className())))) {
            return wholly(List.of(className()));
        }
        var selected = new LinkedHashMap<String, List<String>>();
        suite.tests().stream().map(this::methodOf).distinct().forEach(method -> {
            selected.computeIfAbsent(method.type(), _ -> new ArrayList<>()).add(method.name());
            if (!method.type().startsWith(className())) {
                selected.computeIfAbsent(className(), _ -> new ArrayList<>()).add(method.name());
            }
        });
        return selected;
    }

    private static Map<String, List<String>> wholly(List<String> names) {
        var selected = new LinkedHashMap<String, List<String>>();
        names.forEach(name -> selected.put(name, List.of()));
        return selected;
    }

    /** Returns the name of a test; empty for a container. Jupiter's empty list of parameter types is left out. */
    Optional<String> ofTest(String id, About about) {
        if (!about.type().isTest()) {
            return Optional.empty();
        }
        return Optional.of(TestMethod.canRead(UniqueId.parse(id))
                ? TestMethod.of(suite.type(), id).type() + "." + about.names().legacy().replace("()", "")
                : classOf(about) + "[" + about.names().legacy() + "]");
    }

    /** Returns the name of a test or container. A container is listed under its own class if the world has several. */
    String ofNode(String id, Optional<About> about) {
        return about.flatMap(known -> ofTest(id, known))
                .or(() -> about.filter(_ -> !unit().isSingleClass() || TestTree.isInSuite(UniqueId.parse(id)))
                        .map(this::classOf))
                .orElseGet(() -> unit().isJoint() ? qualified() : className());
    }

    private String classOf(About test) {
        return test.source().flatMap(TestTree::classNameOf).orElse(className());
    }
}

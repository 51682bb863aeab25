package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reads the annotations by which tests say that they rely on each other. It uses their names, because a project has only some frameworks. */
final class Couplings {
    private static final Set<String> ORDERS =
            Set.of("org.junit.jupiter.api.TestMethodOrder", "org.junit.jupiter.api.TestClassOrder",
                    "org.junit.FixMethodOrder", "org.junit.runner.OrderWith", "spock.lang.Stepwise");
    private static final String TESTNG = "org.testng.annotations.";
    private static final Pattern SUITE_LEVEL =
            Pattern.compile(Pattern.quote(TESTNG) + "(Before|After)(Suite|Test|Groups)");

    private Couplings() {
    }

    /** Returns whether the methods of a class must run together, and in their own order. */
    static boolean hasFixedOrder(Class<?> type, Map<String, String> parameters) {
        return parameters.containsKey("junit.jupiter.testmethod.order.default")
                || Stream.of(type.getMethods())
                        .anyMatch(method -> method.getName().equals("suite") && ModifierSupport.isStatic(method))
                || annotations(type).anyMatch(each -> ORDERS.contains(each.annotationType().getName()))
                || testNg(type, "Test").anyMatch(
                        test -> !strings(test, "dependsOnMethods").isEmpty() || !attribute(test, "priority").equals(0))
                || Stream.of(type.getDeclaredClasses())
                        .filter(nested -> !ModifierSupport.isStatic(nested) && !type.isAssignableFrom(nested))
                        .anyMatch(nested -> hasFixedOrder(nested, parameters));
    }

    /** Returns whether some of these classes need the others. TestNG applies listeners and suite-level methods to all classes of a run. */
    static boolean areCoupled(List<Class<?>> classes) {
        return classes.size() > 1 && (classes.stream().map(Couplings::suiteLevel).distinct().count() > 1
                || classes.stream().flatMap(type -> testNg(type, "Test"))
                        .anyMatch(test -> !strings(test, "dependsOnGroups").isEmpty()
                                || strings(test, "dependsOnMethods").stream()
                                        .anyMatch(method -> method.contains("."))));
    }

    /** Returns whether a TestNG class has or inherits listeners or suite-level methods. */
    static boolean actsOnOtherClasses(Class<?> type) {
        return !suiteLevel(type).isEmpty();
    }

    /** Returns the listeners and the methods through which a TestNG class acts on other classes. */
    private static Set<Object> suiteLevel(Class<?> type) {
        var listeners = annotations(type).filter(each -> each.annotationType().getName().equals(TESTNG + "Listeners"))
                .flatMap(each -> Stream.of((Object[]) attribute(each, "value")));
        var methods = ReflectionSupport.findMethods(type, method -> Stream.of(method.getAnnotations())
                .anyMatch(each -> SUITE_LEVEL.matcher(each.annotationType().getName()).matches()),
                HierarchyTraversalMode.TOP_DOWN);
        return Stream.concat(listeners, methods.stream()).collect(Collectors.toSet());
    }

    private static Stream<Annotation> testNg(Class<?> type, String name) {
        return Stream.<AnnotatedElement>concat(Stream.of(type), Stream.of(type.getMethods()))
                .flatMap(element -> Stream.of(element.getAnnotations()))
                .filter(each -> each.annotationType().getName().equals(TESTNG + name));
    }

    /** Returns the annotations of a class and its supertypes, and the annotations on those. */
    static Stream<Annotation> annotations(Class<?> type) {
        return Stream.concat(Stream.of(type.getAnnotations())
                .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(each.annotationType().getAnnotations()))),
                Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(Couplings::annotations));
    }

    private static List<String> strings(Annotation annotation, String name) {
        return List.of((String[]) attribute(annotation, name));
    }

    private static Object attribute(Annotation annotation, String name) {
        return requireNonNull(ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(annotation.annotationType(), name).orElseThrow(), annotation));
    }
}

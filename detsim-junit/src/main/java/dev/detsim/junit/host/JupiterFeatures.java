package dev.detsim.junit.host;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.engine.Annotations;
import dev.detsim.junit.engine.Jupiter;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.engine.Simulations;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a simulation needs Jupiter. detsim calls a test directly, which is faster and keeps its runs independent of JUnit, only
 * if everything that Jupiter would read is known to make no difference. Jupiter runs all other tests.
 */
final class JupiterFeatures {
    static final String BEFORE_EACH = "org.junit.jupiter.api.BeforeEach";
    static final String AFTER_EACH = "org.junit.jupiter.api.AfterEach";
    static final String TEMP_DIR = "org.junit.jupiter.api.io.TempDir";

    private static final String API = "org.junit.jupiter.api.";
    private static final Set<String> HARMLESS_ANNOTATIONS =
            Set.of(BEFORE_EACH, AFTER_EACH, API + "Tag", API + "Tags", API + "DisplayName");
    /**
     * Matches {@code name=value} for parameters that only name or order tests, that are off in every world, or that need an annotation
     * which is not harmless. {@link #detectsExtensions} covers extension detection.
     */
    private static final Predicate<String> HARMLESS_PARAMETER = Pattern.compile("(?s)junit\\.jupiter\\.("
            + "(execution\\.parallel|execution\\.order|testmethod\\.order|testclass\\.order|displayname|params"
            + "|extensions\\.autodetection)\\..*|conditions\\.deactivate=.*"
            + "|testinstance\\.lifecycle\\.default=\\s*(?i:per_method)\\s*)").asMatchPredicate();

    private JupiterFeatures() {
    }

    /** Returns whether Jupiter must run a test under these configuration parameters. */
    static boolean areUsedBy(SimulatedTest test, Map<String, String> parameters) {
        return !areHarmless(parameters) || !hasPlainForm(test) || !elements(test).allMatch(JupiterFeatures::isHarmless);
    }

    /** Returns whether the project has Jupiter detect extensions on the class path. */
    static boolean detectsExtensions(Map<String, String> parameters) {
        return Boolean.parseBoolean(parameters.get("junit.jupiter.extensions.autodetection.enabled"));
    }

    private static boolean areHarmless(Map<String, String> parameters) {
        return !detectsExtensions(parameters)
                && parameters.entrySet().stream().filter(parameter -> parameter.getKey().startsWith("junit.jupiter."))
                        .allMatch(
                                parameter -> HARMLESS_PARAMETER.test(parameter.getKey() + "=" + parameter.getValue()));
    }

    private static boolean hasPlainForm(SimulatedTest test) {
        return test.owner().outer().isEmpty() && !test.isShadowed()
                && constructors(test).map(Constructor::getParameterCount).toList().equals(List.of(0))
                && called(test).allMatch(JupiterFeatures::hasPlainSignature);
    }

    private static boolean hasPlainSignature(Method method) {
        return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
                && method.getReturnType() == void.class
                && (method.getParameterCount() == 0 || List.of(method.getParameterTypes()).equals(List.of(Sim.class)));
    }

    private static Stream<Constructor<?>> constructors(SimulatedTest test) {
        return Stream.of(test.owner().type().getDeclaredConstructors())
                .filter(constructor -> !constructor.isSynthetic());
    }

    private static Stream<Method> called(SimulatedTest test) {
        var lifecycle = Lifecycle.of(test.owner().type());
        return Stream.of(List.of(test.method()), lifecycle.before(), lifecycle.after()).flatMap(List::stream);
    }

    /** Returns everything whose annotations can affect a test: its classes and their members, except for the other tests. */
    private static Stream<AnnotatedElement> elements(SimulatedTest test) {
        var types = Simulations.lineage(test.owner().type()).toList();
        return Stream.<Stream<? extends AnnotatedElement>>of(types.stream(), constructors(test), called(test),
                called(test).flatMap(method -> Stream.of(method.getParameters())),
                types.stream().flatMap(type -> Stream.of(type.getDeclaredFields())),
                types.stream().flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .filter(method -> !isOnlyATest(method)))
                .flatMap(elements -> elements);
    }

    private static boolean isOnlyATest(Method method) {
        return (Jupiter.isTest(method) || Annotations.isPresent(method, Simulation.class.getName()))
                && !Annotations.isPresent(method, API + "BeforeAll")
                && !Annotations.isPresent(method, API + "AfterAll");
    }

    /** Jupiter ignores the annotations of other libraries, unless they carry one of its own. */
    private static boolean isHarmless(AnnotatedElement element) {
        return Annotations.on(element)
                .filter(annotation -> Annotations.name(annotation).startsWith("org.junit.jupiter."))
                .allMatch(annotation -> HARMLESS_ANNOTATIONS.contains(Annotations.name(annotation))
                        || isPerMethod(annotation) || TempDirs.isPlain(annotation, element));
    }

    /** A simulation creates an instance for each seed anyway. */
    private static boolean isPerMethod(Annotation annotation) {
        return Annotations.name(annotation).equals(API + "TestInstance")
                && Annotations.value(annotation).toString().equals("PER_METHOD");
    }
}

package dev.detsim.junit.host;

import dev.detsim.Sim;
import dev.detsim.junit.engine.Annotations;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.engine.Simulations;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a simulation needs Jupiter. detsim calls a test directly if it uses only {@code @BeforeEach}, {@code @AfterEach} and
 * {@code @TempDir} fields, which is faster and keeps the runs of such tests independent of JUnit.
 */
final class JupiterFeatures {
    static final String BEFORE_EACH = "org.junit.jupiter.api.BeforeEach";
    static final String AFTER_EACH = "org.junit.jupiter.api.AfterEach";
    static final String TEMP_DIR = "org.junit.jupiter.api.io.TempDir";

    private static final String API = "org.junit.jupiter.api.";
    private static final Set<String> BUILT_IN =
            Set.of(BEFORE_EACH, AFTER_EACH, API + "Tag", API + "Tags", API + "DisplayName", API + "Disabled");

    private JupiterFeatures() {
    }

    static boolean areUsedBy(SimulatedTest test) {
        var type = test.owner().type();
        var lifecycle = Lifecycle.of(type);
        var called =
                Stream.of(List.of(test.method()), lifecycle.before(), lifecycle.after()).flatMap(List::stream).toList();
        return test.owner().outer().isPresent()
                || Stream.of(type.getDeclaredConstructors())
                        .noneMatch(constructor -> constructor.getParameterCount() == 0)
                || called.stream().anyMatch(method -> usesJupiter(method) || hasOtherParameters(method))
                || Simulations.lineage(type).anyMatch(declaring -> usesJupiter(declaring)
                        || Stream.of(declaring.getDeclaredFields()).anyMatch(JupiterFeatures::usesJupiter)
                        || Stream.of(declaring.getDeclaredMethods()).anyMatch(JupiterFeatures::isAroundAll));
    }

    private static boolean hasOtherParameters(Method method) {
        return method.getParameterCount() > 0 && !List.of(method.getParameterTypes()).equals(List.of(Sim.class));
    }

    private static boolean isAroundAll(Method method) {
        return Annotations.isPresent(method, API + "BeforeAll") || Annotations.isPresent(method, API + "AfterAll");
    }

    private static boolean usesJupiter(AnnotatedElement element) {
        return Annotations.on(element)
                .anyMatch(annotation -> Annotations.name(annotation).startsWith("org.junit.jupiter.")
                        && !BUILT_IN.contains(Annotations.name(annotation)) && !isPerMethod(annotation)
                        && !(TempDirs.areMeant(annotation, element)
                                && element.isAnnotationPresent(annotation.annotationType())));
    }

    /** A simulation creates an instance for each seed anyway. */
    private static boolean isPerMethod(Annotation annotation) {
        return Annotations.name(annotation).equals(API + "TestInstance")
                && Annotations.value(annotation).toString().equals("PER_METHOD");
    }
}

package dev.detsim.junit.engine;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/**
 * A method that is meant to run in a simulation. It may still be declared wrongly.
 *
 * @param owner the test class, which may have inherited the method
 */
public record SimulatedTest(TestClass owner, Method method) {
    /** Finds the test with this {@link #reference}, or with a reference that lacks the parameter types; empty if it no longer exists. */
    public static Optional<SimulatedTest> find(String reference) {
        var parts = reference.split("#", 2);
        return TestClass.load(List.of(parts[0].split("/"))).stream().flatMap(Simulations::in)
                .filter(test -> test.signature().equals(parts[1]) || test.method.getName().equals(parts[1]))
                .findFirst();
    }

    /** Returns a text by which another JVM finds this test. */
    public String reference() {
        return owner + "#" + signature();
    }

    /** Returns the method's name and parameter types, which are its segment of a unique ID. */
    public String signature() {
        return (isShadowed() ? method.getDeclaringClass().getName() + "." : "") + signature(method, Class::getName);
    }

    /** Returns whether a subclass in another package has a method with the same signature, which does not override this one. */
    public boolean isShadowed() {
        return (method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE)) == 0 && Stream
                .<Class<?>>iterate(owner.type(), type -> type != null && type != method.getDeclaringClass(),
                        Class::getSuperclass)
                .filter(type -> !type.getPackageName().equals(method.getDeclaringClass().getPackageName()))
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .anyMatch(other -> signature(other, Class::getName).equals(signature(method, Class::getName)));
    }

    /** Returns the test's classes, outermost first, followed by its method. */
    List<AnnotatedElement> path() {
        return Stream.concat(owner.path().stream(), Stream.of(method)).toList();
    }

    /** Returns the name of a method, followed by the names of its parameter types. */
    public static String signature(Method method, Function<Class<?>, String> typeName) {
        return Stream.of(method.getParameterTypes()).map(typeName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    /** Returns the selector for this test in any engine. */
    public DiscoverySelector selector() {
        return owner.outer()
                .<DiscoverySelector>map(
                        outer -> DiscoverySelectors.selectNestedMethod(outer.classes(), owner.type(), method))
                .orElseGet(() -> DiscoverySelectors.selectMethod(owner.type(), method));
    }

    /** Returns the annotation that applies. A jqwik property needs none, and a plain test that asks for a {@link Sim} lacks it. */
    public Optional<Simulation> annotation() {
        return AnnotationSupport.findAnnotation(method, Simulation.class)
                .or(() -> owner.simulation().filter(ofClass -> Jupiter.isTest(method)));
    }

    /** Returns whether jqwik generates the method's arguments. */
    public boolean isProperty() {
        return Annotations.isPresent(method, Jupiter.PROPERTY);
    }

    /** Returns whether the detsim engine handles the method. A {@code Sim} with an annotation, such as {@code @Mock}, is not ours. */
    boolean isMeant() {
        return !method.isBridge() && (annotation().isPresent() || Stream.of(method.getParameters())
                .anyMatch(parameter -> parameter.getType() == Sim.class && parameter.getAnnotations().length == 0)
                && Jupiter.isTest(method));
    }

    /** Returns whether Jupiter invokes the method several times, as it does with {@code @ParameterizedTest}. */
    boolean hasCases() {
        return annotation().isPresent() && !isProperty() && (Annotations.isPresent(method, Jupiter.TEST_TEMPLATE)
                || owner.classes().stream()
                        .anyMatch(type -> Annotations.find(type, "org.junit.jupiter.api.ClassTemplate").isPresent()));
    }
}

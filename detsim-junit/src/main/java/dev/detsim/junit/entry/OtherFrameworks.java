package dev.detsim.junit.entry;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.engine.Simulations;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Finds tests that no engine runs if detsim's engine is the only one. In a Maven project without JUnit 5, detsim makes Surefire start the
 * JUnit Platform, and Surefire before 3.6 then no longer runs JUnit 3, JUnit 4 or TestNG.
 */
final class OtherFrameworks {
    private static final Set<String> ANNOTATIONS =
            Set.of("org.junit.Test", "org.junit.runner.RunWith", "org.testng.annotations.Test");

    private OtherFrameworks() {
    }

    static void check(LauncherDiscoveryRequest request) {
        request.getSelectorsByType(ClassSelector.class).stream().map(ClassSelector::getJavaClass)
                .filter(OtherFrameworks::hasTests).findFirst().ifPresent(type -> {
                    throw new AgentException("""
                            no test engine runs the JUnit 3, JUnit 4 or TestNG tests of [%s]: expected an engine for \
                            them, because simulations need the JUnit Platform. Add the dependency \
                            org.junit.vintage:junit-vintage-engine or org.junit.support:testng-engine."""
                            .formatted(type.getName()));
                });
    }

    private static boolean hasTests(Class<?> type) {
        var simulations = Simulations.names(type);
        return isAnnotated(type) || Stream.of(type.getMethods())
                .anyMatch(method -> isAnnotated(method) || Modifier.isPublic(type.getModifiers())
                        && isNamedAsTest(method) && !simulations.contains(method.getName()));
    }

    private static boolean isAnnotated(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).map(Annotation::annotationType).map(Class::getName)
                .anyMatch(ANNOTATIONS::contains);
    }

    private static boolean isNamedAsTest(Method method) {
        return method.getName().startsWith("test") && method.getParameterCount() == 0
                && method.getReturnType() == void.class;
    }
}

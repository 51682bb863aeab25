package dev.detsim.junit.suite;

import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.sweep.SharingSubject;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds the test classes that share a Spring context in the plain build. Those are the classes with an equal {@code MergedContextConfiguration},
 * which is the key of Spring's cache. This class uses reflection, because detsim does not depend on Spring.
 */
final class SpringContexts {
    private static final String PACKAGE = "org.springframework.test.context.";
    private static final List<String> ANNOTATIONS =
            List.of("BootstrapWith", "ContextConfiguration", "ContextHierarchy");

    private SpringContexts() {
    }

    /** Returns the groups of two or more, each in the order of these classes. */
    static List<List<SharingSubject>> groups(List<SuiteClass> classes) {
        var users = classes.stream().filter(suite -> usesSpring(suite.type())).toList();
        var byKey = new LinkedHashMap<Object, List<SharingSubject>>();
        // In a world, Spring and the project's own resolvers leave no static state behind.
        boolean isKnown = users.size() > 1 && Worlds.run(RunOptions.of(0).shown(Printing.NOTHING), sim -> {
            sim.allowUncaught(Throwable.class);
            users.forEach(suite -> keyOf(suite.type()).ifPresent(key -> byKey
                    .computeIfAbsent(List.of(suite.unit().engine(), key), _ -> new ArrayList<>()).add(suite)));
        }).passed();
        return isKnown ? byKey.values().stream().filter(group -> group.size() > 1).toList() : List.of();
    }

    private static boolean usesSpring(Class<?> type) {
        return ANNOTATIONS.stream().flatMap(name -> load(name, type).stream()).anyMatch(
                annotation -> AnnotationSupport.isAnnotated(type, annotation.asSubclass(Annotation.class)));
    }

    /** Returns empty for a class whose configuration is broken. It then fails alone, with Spring's own message. */
    private static Optional<Object> keyOf(Class<?> type) {
        try {
            Class<?> utils = load("BootstrapUtils", type).orElseThrow();
            Class<?> context = load("BootstrapContext", type).orElseThrow();
            Object bootstrapper = ReflectionSupport.invokeMethod(
                    ReflectionSupport.findMethod(utils, "resolveTestContextBootstrapper", context).orElseThrow(), null,
                    ReflectionSupport.invokeMethod(
                            ReflectionSupport.findMethod(utils, "createBootstrapContext", Class.class).orElseThrow(),
                            null, type));
            return Optional.ofNullable(ReflectionSupport.invokeMethod(ReflectionSupport
                    .findMethod(load("TestContextBootstrapper", type).orElseThrow(), "buildMergedContextConfiguration")
                    .orElseThrow(), bootstrapper));
        } catch (RuntimeException | LinkageError broken) {
            return Optional.empty();
        }
    }

    private static Optional<Class<?>> load(String name, Class<?> test) {
        return ReflectionSupport.tryToLoadClass(PACKAGE + name, test.getClassLoader()).toOptional();
    }
}

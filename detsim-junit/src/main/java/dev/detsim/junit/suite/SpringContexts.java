package dev.detsim.junit.suite;

import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.SharingSubject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds the test classes that share a Spring context in the plain build. Those are the classes with an equal {@code MergedContextConfiguration},
 * which is the key of Spring's cache. A class has several keys if it has nested classes or a hierarchy of contexts. This class uses
 * reflection, because detsim does not depend on Spring.
 */
final class SpringContexts {
    private SpringContexts() {
    }

    /** Returns the groups of two or more, each in the order of these classes. */
    static List<List<SharingSubject>> groups(List<SuiteClass> classes) {
        var users = new LinkedHashMap<SuiteClass, List<Class<?>>>();
        classes.stream().filter(suite -> load("TestContext", suite.type()).isPresent())
                .forEach(suite -> users.put(suite, SpringClasses.in(suite.type())));
        users.entrySet().removeIf(user -> user.getValue().isEmpty() || !user.getKey().fitsInSequence());
        var links = new HashMap<SuiteClass, SuiteClass>();
        // In a world, Spring and the project's own resolvers leave no static state behind.
        boolean isKnown = users.size() > 1 && Worlds.run(RunOptions.of(0).shown(Printing.NOTHING), sim -> {
            sim.allowUncaught(Throwable.class);
            join(users, links);
        }).passed();
        var groups = new LinkedHashMap<SuiteClass, List<SharingSubject>>();
        users.keySet()
                .forEach(suite -> groups.computeIfAbsent(rootOf(suite, links), _ -> new ArrayList<>()).add(suite));
        return isKnown ? groups.values().stream().filter(group -> group.size() > 1).toList() : List.of();
    }

    /** Links each class to the first class that has had one of its keys, as in a union-find structure. */
    private static void join(Map<SuiteClass, List<Class<?>>> users, Map<SuiteClass, SuiteClass> links) {
        var firstByKey = new HashMap<Object, SuiteClass>();
        users.forEach((suite, types) -> types.stream().flatMap(SpringContexts::keysOf).forEach(key -> {
            var first = rootOf(firstByKey.computeIfAbsent(List.of(suite.unit().engine(), key), _ -> suite), links);
            var own = rootOf(suite, links);
            if (!own.equals(first)) {
                links.put(own, first);
            }
        }));
    }

    private static SuiteClass rootOf(SuiteClass suite, Map<SuiteClass, SuiteClass> links) {
        return links.containsKey(suite) ? rootOf(links.get(suite), links) : suite;
    }

    /** Returns the key of a class's context, and those of its parent contexts. */
    private static Stream<Object> keysOf(Class<?> type) {
        return Stream.iterate(keyOf(type), Optional::isPresent, key -> key.flatMap(SpringContexts::parentOf))
                .flatMap(Optional::stream);
    }

    private static Optional<Object> parentOf(Object key) {
        return Optional.ofNullable(ReflectionSupport
                .invokeMethod(ReflectionSupport.findMethod(key.getClass(), "getParent").orElseThrow(), key));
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
        return ReflectionSupport.tryToLoadClass(SpringClasses.PACKAGE + name, test.getClassLoader()).toOptional();
    }
}

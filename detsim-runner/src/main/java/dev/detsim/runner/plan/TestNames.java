package dev.detsim.runner.plan;

import dev.detsim.core.plan.PlanText;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the names in plans on a class path. The result does not depend on the tests that a build selects. */
public record TestNames(ClassLoader loader) {
    /** Returns the name of a test without its label, such as the number of a parameterized test's invocation. */
    static String withoutLabel(String test) {
        return PlanText.test(test.replaceFirst("(?s)\\[.*", ""));
    }

    /** Returns what is missing for a name such as {@code pkg.Shop}, {@code pkg.Shop.buys[2]} or {@code pkg.Shop.buys+pays}. */
    public Optional<String> missing(String test) {
        var name = withoutLabel(test);
        int dot = name.lastIndexOf('.');
        try {
            if (load(name).isPresent()) {
                return Optional.empty();
            }
            var className = dot < 0 ? name : name.substring(0, dot);
            var type = load(className);
            if (type.isEmpty()) {
                return Optional.of("the class path has no class [%s]".formatted(className));
            }
            var known = methods(type.get()).map(Method::getName).map(PlanText::test).collect(Collectors.toSet());
            var methods = name.substring(dot + 1);
            return Stream.of(methods.split("\\+"))
                    .filter(method -> !known.contains(methods) && !known.contains(method) && !method.equals("*"))
                    .findFirst().map("its class has no method [%s]"::formatted);
        } catch (LinkageError exists) {
            return Optional.empty();
        }
    }

    /** Returns whether a class has the method in an ID such as {@code pkg.Shop#buys(int, java.lang.String)[2]}. */
    static boolean hasSignature(Class<?> type, String id) {
        return methods(type).map(method -> Stream.of(method.getParameterTypes()).map(Class::getName)
                .collect(Collectors.joining(", ", "#" + method.getName() + "(", ")"))).anyMatch(id::contains);
    }

    /** The name of an inherited inner class has the form {@code pkg.Heir/pkg.Base$Inner}. All of its classes must exist. */
    private Optional<Class<?>> load(String path) {
        try {
            Optional<Class<?>> last = Optional.empty();
            for (var name : path.split("/")) {
                last = Optional.of(Class.forName(name, false, loader));
            }
            return last;
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Includes inherited methods, and those of inner classes, whose plain tests run with the top-level class. */
    private static Stream<Method> methods(Class<?> type) {
        var classes = new HashSet<Class<?>>();
        collect(type, classes);
        return classes.stream().flatMap(declaring -> Stream.of(declaring.getDeclaredMethods()));
    }

    private static void collect(Class<?> type, Set<Class<?>> classes) {
        if (type != Object.class && classes.add(type)) {
            Stream.of(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()),
                    Stream.of(type.getDeclaredClasses())).flatMap(related -> related)
                    .forEach(related -> collect(related, classes));
        }
    }
}

package dev.detsim.tests.outside;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Prints what each non-private method of the scenario classes returns or throws. It starts no world. */
final class Observations {
    private Observations() {
    }

    public static void main(String[] args) throws IllegalAccessException {
        for (Object scenarios : List.of(new Reachability(), new Introspection(), new Exceptions())) {
            for (Method method : methods(scenarios.getClass())) {
                System.out.println(method.getName() + " => " + result(method, scenarios));
            }
        }
    }

    private static List<Method> methods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> !Modifier.isPrivate(method.getModifiers()) && !method.isSynthetic())
                .sorted(Comparator.comparing(Method::getName)).toList();
    }

    private static String result(Method method, Object scenarios) throws IllegalAccessException {
        try {
            return String.valueOf(method.invoke(scenarios));
        } catch (InvocationTargetException e) {
            return String.valueOf(e.getCause());
        }
    }
}

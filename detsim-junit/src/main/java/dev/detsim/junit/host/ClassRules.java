package dev.detsim.junit.host;

import dev.detsim.junit.engine.Annotations;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.engine.Simulations;
import java.util.stream.Stream;

/** The rules for declaring a simulation. Jupiter and jqwik check their own annotations when they run the test. */
final class ClassRules {
    private ClassRules() {
    }

    /** Throws an exception that lists the errors in a simulation's method and class, if there are any. */
    static void check(SimulatedTest test) {
        var declarations = Simulations.in(test.owner()).filter(other -> other.signature().equals(test.signature()));
        var errors = Stream.concat(declarations.flatMap(MethodRules::simulation), innerClasses(test)).toList();
        if (!errors.isEmpty()) {
            var error = new IllegalArgumentException(String.join("\n", errors));
            error.setStackTrace(new StackTraceElement[0]);
            throw error;
        }
    }

    private static Stream<String> innerClasses(SimulatedTest test) {
        var marker = test.isProperty() ? "net.jqwik.api.Group" : "org.junit.jupiter.api.Nested";
        return test.owner().classes().stream().skip(1).filter(type -> Annotations.find(type, marker).isEmpty())
                .map(type -> """
                        class %s: it is an [inner] class with simulations: expected @Nested on it, or @Group for jqwik. Add the \
                        annotation, or move the class to the top level."""
                        .formatted(type.getName()));
    }
}

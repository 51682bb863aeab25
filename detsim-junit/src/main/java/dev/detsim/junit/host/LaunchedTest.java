package dev.detsim.junit.host;

import dev.detsim.SimBody;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.engine.Simulations;
import dev.detsim.junit.engine.TestClass;
import dev.detsim.runner.common.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A simulation that Jupiter or jqwik runs, inside each world.
 *
 * @param number     the position of one case among those of the method, from 1; 0 for the method as a whole
 * @param selector   the unique ID of that case in Jupiter; empty for the method as a whole
 * @param parameters the configuration parameters of the JUnit Platform
 */
record LaunchedTest(SimulatedTest test, int number, String selector,
        Map<String, String> parameters) implements Subject {
    @Override
    public Class<?> type() {
        return test.owner().type();
    }

    @Override
    public Optional<String> method() {
        return Optional.of(test.method().getName() + label());
    }

    private String label() {
        return number == 0 ? "" : "[" + number + "]";
    }

    /** An inherited inner class is a different test in each class that inherits it. */
    @Override
    public String qualified() {
        return isInherited() ? test.owner() + "." + method().orElseThrow() : Subject.super.qualified();
    }

    @Override
    public String id() {
        return test.reference() + label();
    }

    /** A build tool finds an inherited inner class only through the class that inherits it. */
    @Override
    public Map<String, List<String>> selected() {
        var selected = new LinkedHashMap<String, List<String>>();
        (isInherited() ? Stream.of(type(), outermost()) : Stream.of(type()))
                .forEach(type -> selected.put(type.getName(), List.of(test.method().getName())));
        return selected;
    }

    @Override
    public Map<String, List<String>> replayed() {
        return Map.of(test.owner().toString(),
                List.of(test.signature() + (number == 0 ? "" : "\n" + number + "\n" + selector)));
    }

    @Override
    public boolean isOverloaded() {
        return Simulations.in(test.owner()).filter(other -> other.method().getName().equals(test.method().getName()))
                .count() > 1;
    }

    @Override
    public SimBody body() {
        return new LaunchedBody(this, Optional.empty());
    }

    Class<?> outermost() {
        return test.owner().classes().getFirst();
    }

    private boolean isInherited() {
        return !test.owner().equals(TestClass.of(type()));
    }
}

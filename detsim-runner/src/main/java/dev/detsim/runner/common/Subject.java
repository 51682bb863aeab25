package dev.detsim.runner.common;

import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The test that a sweep runs once for each seed. It is a record, and travels to other JVMs by its components. */
public interface Subject {
    /** The test class. */
    Class<?> type();

    /** The name of the test method; empty if the whole class runs. */
    Optional<String> method();

    /** What runs in each world: one object for all of them. */
    SimBody body() throws ReflectiveOperationException;

    /** The same up to the end of one of its tests, which then fails the run, or does not: for subjects that have several. */
    default Subject endingWith(String test) {
        return this;
    }

    /** Returns the number of other subjects whose tests it runs together. It gets the sum of their time limits. */
    default int parts() {
        return 1;
    }

    /** Whether it also runs without a world, so that nothing has failed if it calls what is not simulated. */
    default boolean isOrdinary() {
        return false;
    }

    /** Runs an ordinary subject without simulation. Returns the IDs of the tests and containers that passed or failed, each with its failure. */
    default Map<String, Optional<Throwable>> runPlainly() {
        throw new UnsupportedOperationException(spoken() + " runs only in a simulation");
    }

    /** Returns how to run an ordinary subject on the project's own JDK; empty if that needs detsim's classes. */
    default Optional<PlainLaunch> plainLaunch() {
        return Optional.empty();
    }

    /** Returns the subject with this {@link #qualified} name, if it is this one or has a test in common with it. */
    default Optional<Subject> overlapping(String name) {
        return PlanText.test(name).equals(PlanText.test(qualified())) ? Optional.of(this) : Optional.empty();
    }

    /** Returns whether an ID belongs to one of its selected tests, or to a container of one. */
    default boolean includes(String test) {
        return true;
    }

    /** Returns whether it is a selection of tests whose IDs all match. */
    default boolean hasOnly(Predicate<String> ids) {
        return false;
    }

    /** Returns the name under which all outputs list a test. A container or the subject itself has no name of its own in a plain class. */
    default String nameOf(String test, Optional<Record> about) {
        return about.flatMap(known -> qualified(test, known)).orElse(isOrdinary() ? type().getName() : qualified());
    }

    /** Returns the part of an ordinary subject that has these tests, if that part and the rest can run separately. */
    default Optional<Subject> separated(Set<String> tests) {
        return Optional.empty();
    }

    /** Returns a subject for each of its tests that can run alone, by the test's ID; none if it cannot be divided. */
    default Map<String, Subject> singleTests() {
        return Map.of();
    }

    /** Returns the names of the tests that run before its own, in the same simulation. */
    default List<String> before() {
        return List.of();
    }

    /** Returns how its result depends on other tests, if a search has shown that it does. */
    default Optional<String> orderDependence() {
        return Optional.empty();
    }

    /** {@code RaftSimulationTest.keepsPromises}, for people. */
    default String spoken() {
        return simple() + method().map(name -> "." + name).orElse("");
    }

    /** The names of the methods that run, by the name of their class; none for all of its methods. */
    default Map<String, List<String>> selected() {
        return Map.of(type().getName(), method().stream().toList());
    }

    /** {@code pkg.RaftSimulationTest.keepsPromises}, by which a plan knows its test. */
    default String qualified() {
        return type().getName() + method().map(name -> "." + name).orElse("");
    }

    /** Returns a text that no other subject has, not even one with the same {@link #qualified} name. */
    default String id() {
        return qualified();
    }

    /** Returns {@link #selected} for a replay script, which can also tell overloaded simulations apart. */
    default Map<String, List<String>> replayed() {
        return selected();
    }

    /** Returns whether {@link #replayed} holds values of the program, and a secret is among them. */
    default boolean capturesSecret() {
        return false;
    }

    /**
     * {@code pkg.OrdersTest.pays(int)[2]}: what files call one of its tests, of which it says {@code about}; empty if that only contains
     * tests.
     */
    default Optional<String> qualified(String test, Record about) {
        return Optional.of(qualified());
    }

    /** Returns whether another subject has the same {@link #qualified} name, but other parameters. */
    default boolean isOverloaded() {
        return false;
    }

    /** Returns the methods that a generated JUnit test must call before the test; empty if no such test can be generated. */
    default Optional<List<String>> setUpMethods() {
        return Optional.empty();
    }

    /** Returns the reason why another JVM cannot create its body; empty if one can. */
    default Optional<String> whyNotForkable() {
        return Optional.empty();
    }

    /** The name of the class without its package, with the classes around it. */
    private String simple() {
        var name = type().getName();
        return name.substring(name.lastIndexOf('.') + 1);
    }
}

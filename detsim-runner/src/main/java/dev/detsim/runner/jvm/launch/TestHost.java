package dev.detsim.runner.jvm.launch;

import java.io.Serializable;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Runs the simulations of one test run. It lives in this JVM or in another one, so tests are named by texts that only it understands. */
public interface TestHost extends AutoCloseable {
    /** The key of the JUnit report entry for an incomplete check. */
    String INCOMPLETE = "incomplete check";

    /**
     * One sweep of a test.
     *
     * @param number   the position among the cases of a parameterized test, from 1; 0 for the test as a whole
     * @param selector identifies the case within its test; empty for the test as a whole
     * @param name     the display name of the case
     * @param left     the number of sweeps that share the rest of the time budget, including this one
     */
    record Case(String test, int number, String selector, String name, long left) implements Serializable {
        /** Creates a case that does not share the time budget. */
        public Case(String test, int number, String selector, String name) {
            this(test, number, selector, name, 1);
        }

        /** Returns a copy that is the first of so many sweeps. */
        public Case firstOf(long sweeps) {
            return new Case(test, number, selector, name, sweeps);
        }
        /** Returns the case that stands for a whole test. */
        public static Case whole(String test) {
            return new Case(test, 0, "", "");
        }
    }

    /** Starts the host, which checks the options. Any other call does that too. */
    default void start() throws Throwable {
    }

    /** Returns the cases of a parameterized test; none if they cannot be listed, in which case running the whole test shows why. */
    List<Case> cases(String test) throws Throwable;

    /** May run the first seed of a case ahead of all sweeps, if they share a time budget. {@link #run} reports the result. */
    default void prepare(Case test) throws Throwable {
    }

    /** Returns the time for which a prepared case has run. Call it after all cases are prepared, because the first call may run more seeds of each. */
    default Duration timeAhead(Case test) throws Throwable {
        return Duration.ZERO;
    }

    /** Runs a sweep, and throws unless it passes. Returns a text for each incomplete check. */
    List<String> run(Case test, BooleanSupplier isCanceled) throws Throwable;

    /**
     * Answers a request of a host's own protocol.
     *
     * @param client answers the requests that the host makes meanwhile
     */
    default byte[] exchange(byte[] request, UnaryOperator<byte[]> client, BooleanSupplier isCanceled) throws Throwable {
        throw new UnsupportedOperationException(getClass() + " has no protocol of its own");
    }

    /** Ends the test run. */
    @Override
    void close();

    /** Creates a host in this JVM. Its class needs a public constructor that takes the test framework's parameters as a map. */
    static TestHost create(String className, Map<String, String> parameters) throws Throwable {
        try {
            return Class.forName(className, true, TestHost.class.getClassLoader()).asSubclass(TestHost.class)
                    .getConstructor(Map.class)
                    .newInstance(parameters);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }
}

package dev.detsim.junit.extension;

import java.util.Objects;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** The exceptions that Jupiter treats as a failed assumption. */
public final class Aborts {
    private static final String JUNIT_4 = "org.junit.internal.AssumptionViolatedException";

    private Aborts() {
    }

    /** Returns whether an exception aborts a test instead of failing it. */
    public static boolean isAbort(Throwable thrown) {
        return thrown instanceof TestAbortedException
                || Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                        .anyMatch(type -> type.getName().equals(JUNIT_4));
    }

    /** Returns an abort as a plain {@link TestAbortedException}, the only class that keeps this meaning in another JVM. */
    public static TestAbortedException normalize(Throwable thrown) {
        return thrown.getClass() == TestAbortedException.class ? (TestAbortedException) thrown
                : new TestAbortedException(thrown.getMessage(), thrown);
    }
}

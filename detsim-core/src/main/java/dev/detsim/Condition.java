package dev.detsim;

import java.util.function.BooleanSupplier;

/** A condition of {@link Sim#eventually} that may throw a checked exception, as a request to a server does. */
@FunctionalInterface
public interface Condition extends BooleanSupplier {
    /** Returns whether the condition is true. */
    boolean holds() throws Exception;

    /** Returns {@link #holds}, and throws a checked exception as the cause of an {@link AssertionError}. */
    @Override
    @SuppressWarnings("FunctionalInterfaceMethodChanged") // As a subtype, it is the overload that a lambda gets.
    default boolean getAsBoolean() {
        try {
            return holds();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new AssertionError(e.toString(), e);
        }
    }
}

package dev.detsim.workload;

import org.jspecify.annotations.Nullable;

/** The shapes of the lambdas that an {@link ObjectWorkload} takes. */
public final class Methods {

    private Methods() {
    }

    /**
     * An operation with no argument and a result.
     *
     * @param <T> the type of the object
     */
    @FunctionalInterface
    public interface Operation0<T> {
        /**
         * Performs it.
         *
         * @param object the object under test, or the model
         * @return the result
         * @throws Exception a result like any other, of which the class is compared
         */
        @Nullable
        Object call(T object) throws Exception;
    }

    /**
     * An operation with one argument and a result.
     *
     * @param <T> the type of the object
     */
    @FunctionalInterface
    public interface Operation1<T> {
        /**
         * Performs it.
         *
         * @param object the object under test, or the model
         * @param x a random argument
         * @return the result
         * @throws Exception a result like any other, of which the class is compared
         */
        @Nullable
        Object call(T object, int x) throws Exception;
    }

    /**
     * An operation with two arguments and a result.
     *
     * @param <T> the type of the object
     */
    @FunctionalInterface
    public interface Operation2<T> {
        /**
         * Performs it.
         *
         * @param object the object under test, or the model
         * @param x a random argument
         * @param y another random argument
         * @return the result
         * @throws Exception a result like any other, of which the class is compared
         */
        @Nullable
        Object call(T object, int x, int y) throws Exception;
    }

    /**
     * An operation with no argument and no result.
     *
     * @param <T> the type of the object
     */
    @FunctionalInterface
    public interface Action0<T> {
        /**
         * Performs it.
         *
         * @param object the object under test, or the model
         * @throws Exception a result like any other, of which the class is compared
         */
        void call(T object) throws Exception;
    }

    /**
     * An operation with one argument and no result.
     *
     * @param <T> the type of the object
     */
    @FunctionalInterface
    public interface Action1<T> {
        /**
         * Performs it.
         *
         * @param object the object under test, or the model
         * @param x a random argument
         * @throws Exception a result like any other, of which the class is compared
         */
        void call(T object, int x) throws Exception;
    }

    /**
     * An operation with two arguments and no result.
     *
     * @param <T> the type of the object
     */
    @FunctionalInterface
    public interface Action2<T> {
        /**
         * Performs it.
         *
         * @param object the object under test, or the model
         * @param x a random argument
         * @param y another random argument
         * @throws Exception a result like any other, of which the class is compared
         */
        void call(T object, int x, int y) throws Exception;
    }
}

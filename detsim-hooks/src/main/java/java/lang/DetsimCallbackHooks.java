package java.lang;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import jdk.internal.vm.annotation.Hidden;

/**
 * Hooks around the functions that atomic variables and concurrent collections call, as in {@code computeIfAbsent}. The end of such a function
 * is a scheduling point, like the {@linkplain DetsimCompletionHooks end of a task}.
 *
 * <p>That holds only if the function has passed a scheduling point itself. The functions of the JDK's own caches pass none, and must not get
 * one: they run only once in a JVM, under locks that all worlds share.
 */
public final class DetsimCallbackHooks {
    private DetsimCallbackHooks() {
    }

    /** Replaces {@code Function.apply}, also in its subinterfaces. */
    @Hidden
    @SuppressWarnings("unchecked")
    public static Object function(Object function, Object value) {
        long before = accesses();
        Object result = ((Function<Object, Object>) function).apply(value);
        returned(before);
        return result;
    }

    /** Replaces {@code BiFunction.apply}, also in its subinterfaces. */
    @Hidden
    @SuppressWarnings("unchecked")
    public static Object biFunction(Object function, Object first, Object second) {
        long before = accesses();
        Object result = ((BiFunction<Object, Object, Object>) function).apply(first, second);
        returned(before);
        return result;
    }

    /** Replaces {@code IntUnaryOperator.applyAsInt}. */
    @Hidden
    public static int intUnaryOperator(IntUnaryOperator function, int value) {
        long before = accesses();
        int result = function.applyAsInt(value);
        returned(before);
        return result;
    }

    /** Replaces {@code IntBinaryOperator.applyAsInt}. */
    @Hidden
    public static int intBinaryOperator(IntBinaryOperator function, int first, int second) {
        long before = accesses();
        int result = function.applyAsInt(first, second);
        returned(before);
        return result;
    }

    /** Replaces {@code LongUnaryOperator.applyAsLong}. */
    @Hidden
    public static long longUnaryOperator(LongUnaryOperator function, long value) {
        long before = accesses();
        long result = function.applyAsLong(value);
        returned(before);
        return result;
    }

    /** Replaces {@code LongBinaryOperator.applyAsLong}. */
    @Hidden
    public static long longBinaryOperator(LongBinaryOperator function, long first, long second) {
        long before = accesses();
        long result = function.applyAsLong(first, second);
        returned(before);
        return result;
    }

    /** Replaces {@code Predicate.test}. */
    @Hidden
    public static boolean predicate(Predicate<Object> function, Object value) {
        long before = accesses();
        boolean result = function.test(value);
        returned(before);
        return result;
    }

    /** Replaces {@code Consumer.accept}. */
    @Hidden
    public static void consumer(Consumer<Object> function, Object value) {
        long before = accesses();
        function.accept(value);
        returned(before);
    }

    /** Replaces {@code BiConsumer.accept}. */
    @Hidden
    public static void biConsumer(BiConsumer<Object, Object> function, Object first, Object second) {
        long before = accesses();
        function.accept(first, second);
        returned(before);
    }

    private static void returned(long accessesBefore) {
        if (accesses() != accessesBefore) {
            DetsimCompletionHooks.taskEnds();
        }
    }

    /** Returns the number of accesses that the calling thread has made, or 0 unless its world has points in plain memory. */
    private static long accesses() {
        return DetsimAccessPoints.plainWorlds != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c
                && c.inside != null && c.inside.hasPlainPoints && c.current != null
                        ? c.current.granted - c.current.accesses : 0;
    }
}

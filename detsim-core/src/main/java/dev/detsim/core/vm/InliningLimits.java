package dev.detsim.core.vm;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sets how much the JIT compilers inline. A flag that the user has set stays as it is, and no flag changes a run.
 *
 * <p>All callers of a socket or a file lead into the same large part of the simulator, and a sweep is over before a copy for each of them has
 * paid off. The compiler takes the hottest methods first, and only those get HotSpot's limit for frequent calls. That limit makes a warm seed
 * of a small program up to a fifth faster, but it would add two fifths to the compile time of a large one.
 */
public final class InliningLimits {
    /** The compile time, in milliseconds, after which frequent calls get the small limit. */
    private static final long HOTTEST_MILLIS = 6_000;
    /** Null in a JVM that only interprets. */
    private static final @Nullable CompilationMXBean COMPILERS = ManagementFactory.getCompilationMXBean();

    private static boolean isLowered;

    private InliningLimits() {
    }

    /** Sets the limits that hold from the first world on. */
    public static void begin() {
        replaceDefault("InlineSmallCode", 2_500, 600); // The code that creates a lambda's object has 504 bytes.
        // The hook at a method's entry takes three bytes. A recursive method that C1 no longer inlines needs much more stack.
        replaceDefault("C1MaxInlineSize", 35, 38);
    }

    /** Lowers the limit for frequent calls if that is due. Call outside the worlds. */
    public static synchronized void review() {
        if (!isLowered && COMPILERS != null && COMPILERS.getTotalCompilationTime() > HOTTEST_MILLIS) {
            isLowered = true;
            replaceDefault("FreqInlineSize", 325, 70);
        }
    }

    private static void replaceDefault(String flag, int usual, int value) {
        if (DetsimVm.number(flag) == usual) {
            DetsimVm.setNumber(flag, value);
        }
    }
}

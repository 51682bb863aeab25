package dev.detsim.core.world.diagnostics;

import dev.detsim.core.trace.CauseChain;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Detects a heap that is about to be exhausted. A JVM can spend many minutes collecting such a heap before it throws an error. */
public final class HeapWatch {
    /** The heap must stay this full, and the collector this busy, for a whole window. */
    private static final double MIN_USED_SHARE = 0.9;
    private static final double MIN_COLLECTING_SHARE = 0.8;
    private static final long WINDOW_MILLIS = 3_000;

    private @Nullable Sample start;

    /** The time of a look, and the total time that the collectors have used until then. */
    record Sample(long millis, long collectingMillis) {
    }

    /** Looks at the heap, and returns whether it is about to be exhausted. Call it regularly. */
    public boolean isExhausted() {
        Runtime jvm = Runtime.getRuntime();
        boolean isFull = jvm.totalMemory() - jvm.freeMemory() >= MIN_USED_SHARE * jvm.maxMemory();
        return isExhausted(isFull ? sample() : null);
    }

    /** Takes null for a look at a heap that has room. */
    boolean isExhausted(@Nullable Sample now) {
        Sample since = start;
        if (now == null || since == null) {
            start = now;
            return false;
        }
        long elapsed = now.millis - since.millis;
        if (elapsed < WINDOW_MILLIS) {
            return false;
        }
        start = now;
        return now.collectingMillis - since.collectingMillis >= MIN_COLLECTING_SHARE * elapsed;
    }

    private static Sample sample() {
        return new Sample(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), ManagementFactory
                .getGarbageCollectorMXBeans().stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum());
    }

    /** Returns whether a failure comes from an allocation that did not fit into the heap. */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return CauseChain.of(failure).anyMatch(thrown -> thrown instanceof OutOfMemoryError error
                && String.valueOf(error.getMessage()).matches("Java heap space.*|GC overhead.*"));
    }

    /** Returns the size of the heap, and what to do about it. */
    public static String advice() {
        long megabytes = Math.ceilDiv(Runtime.getRuntime().maxMemory(), 64L << 20) * 64;
        return "the JVM's heap of about " + megabytes + " MB is full. It holds all nodes of each seed that is"
                + " running. Give the test JVM more with -Xmx" + 4 * megabytes + "m (argLine in Maven, maxHeapSize in"
                + " Gradle), or run fewer seeds at once with -Ddetsim.parallel=1";
    }
}

package dev.detsim.runner.plan;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/** What failing lines may look at. */
public final class Fields {
    private Fields() {
    }

    /** Has what others inherit. */
    static class Parent {
        int inherited;

        int inherited() {
            return inherited;
        }
    }

    /** Fails in several ways. */
    @SuppressWarnings("unused")
    public static final class Child extends Parent {
        private static int all;
        private final ReentrantLock lock = new ReentrantLock();
        private final AtomicInteger count = new AtomicInteger();
        private final String fixed = String.valueOf(all);
        private int own;
        private int hidden;
        private int elsewhere;

        public StackTraceElement[] direct() {
            return frames(own + fixed.length());
        }

        public StackTraceElement[] called() {
            lock.lock();
            elsewhere = 1;
            return frames(inherited() + all);
        }

        public StackTraceElement[] inLambda() {
            var before = elsewhere;
            return frames(() -> hidden + count.get() + before);
        }

        private static StackTraceElement[] frames(int value) {
            return new Throwable(String.valueOf(value)).getStackTrace();
        }

        private static StackTraceElement[] frames(IntSupplier value) {
            return frames(value.getAsInt());
        }
    }
}

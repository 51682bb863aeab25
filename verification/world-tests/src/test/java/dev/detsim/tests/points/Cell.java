package dev.detsim.tests.points;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** A number that threads share, in one of the ways in which programs share. */
abstract class Cell {
    abstract int get();

    abstract void set(int value);

    /** Two accesses: another thread's update between them is lost. */
    final void add() {
        set(get() + 1);
    }

    /** A way to share, and a new cell of that kind. */
    record Kind(String name, Supplier<Cell> made) {
        static final List<Kind> ALL = List.of(new Kind("volatile field", InField::new),
                new Kind("static volatile field", InStaticField::new), new Kind("atomic", InAtomic::new),
                new Kind("method references", ByReferences::new),
                new Kind("field updater", ByUpdater::new), new Kind("VarHandle", ByHandle::new),
                new Kind("synchronized method", ByMethods::new),
                new Kind("static synchronized method", ByStaticMethods::new),
                new Kind("synchronized block", ByBlocks::new), new Kind("lock", ByLock::new),
                new Kind("concurrent map as a Map", () -> new InMap(new ConcurrentHashMap<>())),
                new Kind("synchronized map", () -> new InMap(Collections.synchronizedMap(new HashMap<>()))));

        @Override
        public String toString() {
            return name;
        }
    }

    private static class InField extends Cell {
        volatile int value;

        @Override
        int get() {
            return value;
        }

        @Override
        void set(int next) {
            value = next;
        }
    }

    private static final class InStaticField extends Cell {
        private static volatile int value;

        @Override
        int get() {
            return value;
        }

        @Override
        void set(int next) {
            value = next;
        }
    }

    private static final class InAtomic extends Cell {
        private final AtomicInteger value = new AtomicInteger();

        @Override
        int get() {
            return value.get();
        }

        @Override
        void set(int next) {
            value.set(next);
        }
    }

    /** One holds its object, the other is given it. */
    private static final class ByReferences extends Cell {
        private static final ToIntFunction<AtomicInteger> GET = AtomicInteger::get;
        private final AtomicInteger value = new AtomicInteger();
        private final IntConsumer set = value::set;

        @Override
        int get() {
            return GET.applyAsInt(value);
        }

        @Override
        void set(int next) {
            set.accept(next);
        }
    }

    private static final class ByUpdater extends Cell {
        private static final AtomicIntegerFieldUpdater<ByUpdater> VALUE =
                AtomicIntegerFieldUpdater.newUpdater(ByUpdater.class, "value");
        private volatile int value;

        @Override
        int get() {
            return VALUE.get(this);
        }

        @Override
        void set(int next) {
            VALUE.set(this, next);
        }
    }

    private static final class ByHandle extends Cell {
        private static final VarHandle VALUE = MethodHandles.arrayElementVarHandle(int[].class);
        private final int[] values = new int[1];

        @Override
        int get() {
            return (int) VALUE.getAcquire(values, 0);
        }

        @Override
        void set(int next) {
            VALUE.setRelease(values, 0, next);
        }
    }

    private static final class ByMethods extends Cell {
        private int value;

        @Override
        synchronized int get() {
            return value;
        }

        @Override
        synchronized void set(int next) {
            value = next;
        }
    }

    private static final class ByStaticMethods extends Cell {
        private static int value;

        private static synchronized int value() {
            return value;
        }

        private static synchronized void change(int next) {
            value = next;
        }

        @Override
        int get() {
            return value();
        }

        @Override
        void set(int next) {
            change(next);
        }
    }

    private static final class ByBlocks extends Cell {
        private int value;

        @Override
        int get() {
            synchronized (this) {
                return value;
            }
        }

        @Override
        void set(int next) {
            synchronized (this) {
                value = next;
            }
        }
    }

    private static final class ByLock extends Cell {
        private final Lock lock = new ReentrantLock();
        private int value;

        @Override
        int get() {
            lock.lock();
            try {
                return value;
            } finally {
                lock.unlock();
            }
        }

        @Override
        void set(int next) {
            lock.lock();
            try {
                value = next;
            } finally {
                lock.unlock();
            }
        }
    }

    private static final class InMap extends Cell {
        private final Map<String, Integer> values;

        InMap(Map<String, Integer> values) {
            this.values = values;
        }

        @Override
        int get() {
            return values.getOrDefault("n", 0);
        }

        @Override
        void set(int next) {
            values.put("n", next);
        }
    }
}

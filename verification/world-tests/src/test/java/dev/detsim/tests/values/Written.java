package dev.detsim.tests.values;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/** Writes fields of each kind, in each way. */
@SuppressWarnings({"unused", "FieldCanBeFinal"})
final class Written extends Parent {
    private static final VarHandle TERM;
    private static final AtomicReferenceFieldUpdater<Written, Object> ANY =
            AtomicReferenceFieldUpdater.newUpdater(Written.class, Object.class, "any");
    private static final AtomicLongFieldUpdater<Written> LONG =
            AtomicLongFieldUpdater.newUpdater(Written.class, "number");
    private static int made;

    private final String early;
    private int term;
    private volatile long number;
    private volatile @Nullable Object any;
    private boolean isOpen;
    private char letter;
    private double share;
    private float weight;
    private byte small;
    private final AtomicInteger count = new AtomicInteger(3);
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> sizes = new TreeMap<>();
    private final List<Integer> many = new ArrayList<>(Collections.nCopies(20, 0));
    private final Queue<String> waiting = new LinkedBlockingQueue<>();

    static {
        try {
            TERM = MethodHandles.lookup().findVarHandle(Written.class, "term", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** What a program could write so that a report runs it. */
    private static final class Loud {
        @Override
        public String toString() {
            throw new AssertionError("nobody may call this");
        }

        @Override
        public int hashCode() {
            throw new AssertionError("nor this");
        }

        @Override
        public boolean equals(Object other) {
            throw new AssertionError("nor this");
        }
    }

    private enum Role {
        LEADER {
            @Override
            public String toString() {
                throw new AssertionError("nor this");
            }
        }
    }

    private record Entry(int term, String text, Loud loud) {
        @Override
        public String text() {
            throw new AssertionError("nor this");
        }
    }

    private Written(String early) {
        this.early = early;
        super();
        made++;
    }

    static void writeAll() {
        var one = new Written("soon");
        one.plain();
        one.byHandles();
        one.objects();
        one.held();
        one.partlySeen();
    }

    private void plain() {
        term = 1;
        number = 1L << 40;
        isOpen = true;
        letter = 'x';
        share = 0.5;
        weight = 1.5f;
        small = -1;
        inherited = 7;
    }

    /** One that fails has written nothing. */
    private void byHandles() {
        TERM.setVolatile(this, 2);
        TERM.compareAndSet(this, 1, 3);
        TERM.compareAndSet(this, 2, 4);
        TERM.getAndAdd(this, 1);
        LONG.incrementAndGet(this);
        ANY.lazySet(this, "text\n");
    }

    private void objects() {
        any = new Loud();
        any = new Loud();
        any = Role.LEADER;
        any = new Entry(1, "a", new Loud());
        any = new int[] {1, 2};
        any = Duration.ofSeconds(2);
        any = Written.class;
        any = null;
    }

    /** What changes nothing is no write. */
    private void held() {
        count.incrementAndGet();
        count.compareAndSet(100, 5);
        names.add("a");
        names.remove("b");
        sizes.put("a", 1);
        sizes.merge("a", 1, Integer::sum);
    }

    /** What is not shown may have changed, too. */
    private void partlySeen() {
        many.set(19, 1);
        waiting.add("a");
    }
}

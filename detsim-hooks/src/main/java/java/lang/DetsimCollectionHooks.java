package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Field;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Scheduling points inside concurrent collections and counters, in the worlds that have points in plain memory. The JDK's own code then computes
 * each weakly consistent result, so a real JVM can return it too.
 *
 * <p>Only the collection that the program has last called, or passed to the JDK, gets these points. The JDK's caches must get none, because they
 * are filled only once in a JVM. A write passes exactly one point, before its count changes or else at its end, so a collection that outlives
 * a run and is only written does not change the next run.
 */
public final class DetsimCollectionHooks {
    private static final int SITE = "collection".hashCode() << 1;

    private DetsimCollectionHooks() {
    }

    /** Called between two elements or cells of a traversal. */
    @ForceInline
    public static void traverses(Object part) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            pass(part, false);
        }
    }

    /** Called before an iterator looks for its next element. If the program has called the iterator itself, that call had a point. */
    @ForceInline
    public static void advances(Object iterator) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            pass(iterator, true);
        }
    }

    /** Called at the start of a method that may change a count. */
    @ForceInline
    public static void writes(Object collection) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            beginWrite(collection);
        }
    }

    /** Passes on the result of such a method of a map. */
    @ForceInline
    public static @Nullable Object wrote(@Nullable Object result, Object map) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            endWrite(map);
        }
        return result;
    }

    /** Called at the end of such a method of a counter. */
    @ForceInline
    public static void added(Object counter, long value) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            endWrite(counter);
        }
    }

    /** Does the same for a counter of doubles. */
    @ForceInline
    public static void addedDouble(Object counter, double value) {
        added(counter, 0L);
    }

    /** Called before the compare-and-set of a counter that has no cells. A skip list counts its entries with a {@code LongAdder}. */
    @ForceInline
    public static void counts(Object counter) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            passBeforeCount(counter);
        }
    }

    /** Replaces the compare-and-set with which a {@code ConcurrentHashMap} counts a change. */
    @ForceInline
    public static boolean countsEntry(Unsafe unsafe, Object counter, long offset, long expected, long next) {
        counts(counter);
        return unsafe.compareAndSetLong(counter, offset, expected, next);
    }

    /** Returns the hash that selects a thread's cell. The probes of simulated threads are all odd, so two cells would never both be used. */
    public static int cell(int probe) {
        return DetsimMode.inWorld() ? Integer.rotateRight(probe, 1) : probe;
    }

    @DontInline
    private static void pass(Object part, boolean isIterator) {
        DetsimContinuation thread = DetsimAccessPoints.inPlainWorld(SITE);
        if (thread != null && !(isIterator && part == thread.called) && part != thread.written
                && isOfProgram(part, thread)) {
            DetsimCallPoints.rare(DetsimLogCalls.site(SITE));
        }
    }

    private static boolean isOfProgram(Object part, DetsimContinuation thread) {
        if (thread.dead || part == thread.called) {
            return !thread.dead;
        }
        Object core = Parts.coreOf(part);
        return core == Parts.coreOf(thread.called) || core == Parts.coreOf(thread.passed);
    }

    @DontInline
    private static void beginWrite(Object collection) {
        DetsimContinuation thread = DetsimAccessPoints.inPlainWorld(SITE);
        if (thread != null && isOfProgram(collection, thread)
                && (collection == thread.written || collection != Parts.coreOf(thread.written))) {
            thread.written = collection;
            thread.owesPoint = true;
        }
    }

    @DontInline
    private static void passBeforeCount(Object counter) {
        DetsimContinuation thread = DetsimAccessPoints.inPlainWorld(SITE);
        if (thread != null && thread.owesPoint
                && (counter == thread.written || counter == Parts.coreOf(thread.written))) {
            thread.owesPoint = false;
            DetsimCallPoints.accessWithoutDying(DetsimLogCalls.site(SITE));
        }
    }

    /** A thread that is killed within a write ends only here, because other nodes can share the collection and need its count. */
    @DontInline
    private static void endWrite(Object collection) {
        DetsimContinuation thread = DetsimAccessPoints.inPlainWorld(SITE);
        if (thread != null && collection == thread.written) {
            passBeforeCount(collection);
            thread.written = null;
            if (thread.dead) {
                throw thread.world.deathOf(thread);
            }
        }
    }

    /** The fields that lead from a collection, and from its views and iterators, to one object that they have in common. */
    private static final class Parts {
        private static final Unsafe U = Unsafe.getUnsafe();
        private static final Class<?>[] TYPES;
        private static final long[] OFFSETS;

        static {
            DetsimMode.enterReal();
            try {
                // One pass in this order follows each chain.
                Field[] links = {DetsimMembers.field("java.util.concurrent.ConcurrentHashMap$CollectionView", "map"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentHashMap", "table"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentHashMap$Traverser", "tab"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListSet", "m"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListMap$KeySet", "m"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListMap$Values", "m"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListMap$EntrySet", "m"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListMap$SubMap", "m"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListMap$Iter", "this$0"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentSkipListMap", "adder"),
                    DetsimMembers.field("java.util.concurrent.ConcurrentLinkedDeque$CLDSpliterator", "this$0")};
                TYPES = new Class<?>[links.length];
                OFFSETS = new long[links.length];
                for (int i = 0; i < links.length; i++) {
                    TYPES[i] = links[i].getDeclaringClass();
                    OFFSETS[i] = U.objectFieldOffset(links[i]);
                }
            } finally {
                DetsimMode.exitReal();
            }
        }

        static @Nullable Object coreOf(@Nullable Object part) {
            Object core = part;
            for (int i = 0; core != null && i < TYPES.length; i++) {
                Object next = TYPES[i].isInstance(core) ? U.getReference(core, OFFSETS[i]) : null;
                core = next == null ? core : next;
            }
            return core;
        }
    }
}

package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.LongAdder;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Scheduling points inside concurrent collections and counters, in the worlds that have points in plain memory. The JDK's own code then computes
 * each weakly consistent result, so a real JVM can return it too.
 *
 * <p>Only the collection that the program has last called, or passed to the JDK, gets these points. The JDK's caches must get none, because they
 * are filled only once in a JVM.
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

    /** Replaces the compare-and-set with which a {@code ConcurrentHashMap} counts a change. */
    @ForceInline
    public static boolean countsEntry(Unsafe unsafe, Object counter, long offset, long expected, long next) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            passBeforeCount(counter, offset, next - expected);
        }
        return unsafe.compareAndSetLong(counter, offset, expected, next);
    }

    /** Called before the compare-and-set of an adder or accumulator that has no cells. A skip list counts its entries with a {@code LongAdder}. */
    @ForceInline
    public static void adds(Object adder, long expected, long next) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            passBeforeCount(adder, Parts.BASE, adder instanceof LongAdder ? next - expected : 0);
        }
    }

    /** Returns the hash that selects a thread's cell. The probes of simulated threads are all odd, so two cells would never both be used. */
    public static int cell(int probe) {
        return DetsimMode.inWorld() ? Integer.rotateRight(probe, 1) : probe;
    }

    /** A thread that is killed here still counts its entry, because other nodes can share the map. */
    @DontInline
    private static void passBeforeCount(Object counter, long offset, long change) {
        try {
            pass(counter, false);
        } catch (Error e) {
            Unsafe.getUnsafe().getAndAddLong(counter, offset, change);
            throw e;
        }
    }

    @DontInline
    private static void pass(Object part, boolean isIterator) {
        DetsimContinuation thread = DetsimAccessPoints.inPlainWorld(SITE);
        if (thread != null && !thread.dead && !(isIterator && part == thread.called)) {
            Object core = Parts.coreOf(part);
            if (core == Parts.coreOf(thread.called) || core == Parts.coreOf(thread.passed)) {
                DetsimCallPoints.rare(DetsimLogCalls.site(SITE));
            }
        }
    }

    /** The fields that lead from a collection, and from its views and iterators, to one object that they have in common. */
    private static final class Parts {
        private static final Unsafe U = Unsafe.getUnsafe();
        private static final Class<?>[] TYPES;
        private static final long[] OFFSETS;
        static final long BASE;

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
                BASE = DetsimMembers.offset("java.util.concurrent.atomic.Striped64", "base");
            } finally {
                DetsimMode.exitReal();
            }
        }

        static @Nullable Object coreOf(@Nullable Object part) {
            Object core = part;
            for (int i = 0; i < TYPES.length; i++) {
                Object next = TYPES[i].isInstance(core) ? U.getReference(core, OFFSETS[i]) : null;
                core = next == null ? core : next;
            }
            return core;
        }
    }
}

package java.lang;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Arrays;

/**
 * The indexes of holders in a {@link DetsimHolderTable}. An unloaded class returns its index, so the tables do not grow with each seed
 * that creates a class loader. No table still uses that index, because a holder keeps its class loaded. Use it in real mode.
 */
final class DetsimHolderIndexes {
    private static final ReferenceQueue<Class<?>> UNLOADED = new ReferenceQueue<>();
    /** Keeps the references reachable. Only the classes of a process or a build have one. */
    private static Lease[] leases = new Lease[0];
    private static int next;

    private DetsimHolderIndexes() {
    }

    private static final class Lease extends WeakReference<Class<?>> {
        private final int index;

        Lease(Class<?> type, int index) {
            super(type, UNLOADED);
            this.index = index;
        }
    }

    /** Returns an index that no other loaded class has. */
    static synchronized int take(Class<?> type) {
        if (!DetsimLoaders.isOfProcess(type) && !DetsimProject.has(type)) {
            return next++;
        }
        int index = UNLOADED.poll() instanceof Lease ended ? ended.index : next++;
        if (index >= leases.length) {
            leases = Arrays.copyOf(leases, 2 * index + 1);
        }
        leases[index] = new Lease(type, index);
        return index;
    }
}

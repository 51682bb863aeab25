package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.FileDescriptor;
import java.lang.ref.WeakReference;

/**
 * Remembers the real resources that were opened inside {@code Detsim.escape}, and counts each use that a simulated thread makes of them
 * afterwards. A resource may outlive its run in a shared static field, so there is one table for the whole JVM. The table is read without a lock,
 * and written under one in real mode.
 */
public final class DetsimRealResources {
    /** The counter for a socket that a real thread opened, where no reason is known. */
    private static final String SOCKET = "escapes: use of a real socket";
    private static final Entry[] TABLE = new Entry[1 << 10];
    /** Set by the core. */
    public static @Nullable Counter counter;
    /** Whether the table has ever had an entry. Most JVMs pay only for this test. */
    static boolean any;

    private DetsimRealResources() {
    }

    /** Adds to the counters of the calling thread's run. */
    public interface Counter {
        /** Adds one to the counter with this name. */
        void count(String name);
    }

    private static final class Entry extends WeakReference<Object> {
        final String counter;
        final @Nullable Entry next;

        Entry(Object resource, String counter, @Nullable Entry next) {
            super(resource);
            this.counter = counter;
            this.next = next;
        }
    }

    /** Remembers a new resource if the caller is inside an escape. What the JVM opens there for itself, such as a jar, is not the program's. */
    static void opened(Object resource) {
        DetsimCarrier c = DetsimMode.active == 0 ? null : DetsimCarrier.current();
        if (c != null && c.escapes > 0 && !c.worksForTheJvm()) {
            remember(resource, "escapes: later use of what was opened for: " + c.escapeReason);
        }
    }

    /** Counts an accept on a real listener. The new connection has the listener's reason. */
    static void accepting(FileDescriptor listener, FileDescriptor connection) {
        useSocket(listener);
        String name = counterOf(listener);
        if (name != null && counterOf(connection) == null) {
            remember(connection, name);
        }
    }

    private static void remember(Object resource, String name) {
        DetsimMode.enterReal();
        try {
            int slot = System.identityHashCode(resource) & TABLE.length - 1;
            synchronized (TABLE) {
                Entry chain = new Entry(resource, name, null);
                for (Entry e = TABLE[slot]; e != null; e = e.next) {
                    Object alive = e.get();
                    chain = alive == null ? chain : new Entry(alive, e.counter, chain);
                }
                DetsimInitializers.fence();
                TABLE[slot] = chain;
                any = true;
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Never gives an object an identity hash, because that would be a random choice of the run. */
    private static @Nullable String counterOf(Object resource) {
        int hash = any && resource != null ? DetsimHashes.stored(resource) : 0;
        for (Entry e = hash == 0 ? null : TABLE[hash & TABLE.length - 1]; e != null; e = e.next) {
            if (e.refersTo(resource)) {
                return e.counter;
            }
        }
        return null;
    }

    /** Counts a use if the resource was opened inside an escape. Other real files, such as jars, are part of every run. */
    static void use(Object resource) {
        String name = any && DetsimMode.inWorld() ? counterOf(resource) : null;
        if (name != null) {
            count(name);
        }
    }

    /** Counts a use of a socket if it is real, wherever it was opened. */
    static void useSocket(FileDescriptor fd) {
        if (DetsimMode.inWorld() && fd != null && fd.valid() && !DetsimSocketHooks.isSocket(fd)) {
            String name = counterOf(fd);
            count(name == null ? SOCKET : name);
        }
    }

    /** Counts a use by a simulated thread. */
    static void count(String name) {
        if (counter != null) {
            counter.count(name);
        }
    }
}

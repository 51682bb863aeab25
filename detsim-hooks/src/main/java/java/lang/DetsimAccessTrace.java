package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Receives the reads and writes of instrumented classes, for the interleaving in a failure report. Classes are instrumented only when a
 * run asks for this, so sweeps pay nothing.
 */
public final class DetsimAccessTrace {
    /** The result of a call that has not returned. */
    public static final Object PENDING = new Object();
    /** Instruments the project's own classes, and the library classes that are named. Set by the agent. */
    public static volatile @Nullable Consumer<List<String>> instrument;
    /** Removes that instrumentation. Set by the agent. */
    public static volatile @Nullable Runnable restore;

    private static final List<Site> SITES = new ArrayList<>();

    private DetsimAccessTrace() {
    }

    /** The kind of instruction that makes an access. */
    public enum Kind {
        /** It reads or writes a field that can change. */
        FIELD,
        /** It reads a final field. That cannot race, but it gives a name to the object in the field. */
        FINAL_FIELD,
        /** It reads or writes an array element; the first argument is the index. */
        ELEMENT,
        /** It calls a stateful JDK object, such as a collection or an atomic variable. */
        CALL,
        /** It calls a {@code VarHandle} or a field updater; the first argument is the object that has the field. */
        HANDLE
    }

    /** An instruction that accesses shared state. */
    public static final class Site {
        /** The kind of instruction. */
        public final Kind kind;
        /** Whether the instruction may change the state. */
        public final boolean isWrite;
        /** The field as {@code com.example.Lease.owner}, or the name of the called method. */
        public final String member;
        /** The source line. */
        public final StackTraceElement frame;

        /** Describes an instruction. */
        public Site(Kind kind, boolean isWrite, String member, StackTraceElement frame) {
            this.kind = kind;
            this.isWrite = isWrite;
            this.member = member;
            this.frame = frame;
        }
    }

    /** Returns the number that instrumented code passes for this site. */
    public static synchronized int register(Site site) {
        SITES.add(site);
        return SITES.size() - 1;
    }

    /** Returns the site with this number. To be called in real mode. */
    public static synchronized Site site(int number) {
        return SITES.get(number);
    }

    /**
     * Reports an access after it has happened. A call is also reported before it starts, with the result {@link #PENDING}.
     *
     * @param result    the value that was read or returned; {@code Void.TYPE} if there is none
     * @param target    the object that was accessed; null for a static field that all processes share
     * @param arguments the index, the written value, or the first arguments of a call
     */
    public static void accessed(Object result, Object target, Object[] arguments, int site) {
        DetsimContinuation c = DetsimWrites.watching == 0 ? null : DetsimWrites.writer();
        if (c != null) {
            c.world.writes.accessed(c, result, target, arguments, site);
        }
    }
}

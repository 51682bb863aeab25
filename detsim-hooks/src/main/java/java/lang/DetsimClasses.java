package java.lang;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;

/** The static fields of each simulated process: this is what rewritten classes and their holders call. */
public final class DetsimClasses {
    /** The end of the name of each holder class. */
    public static final String HOLDER = "$$Statics";
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Set by the agent before it rewrites the first class. */
    public static volatile boolean on;
    /** The names of classes that keep static state for the whole JVM, which can change, because they were loaded before. */
    public static volatile Supplier<List<String>> loadedBefore = List::of;
    /** The internal names of all classes outside the JDK that were loaded before the agent began to rewrite. */
    public static volatile Set<String> early = Set.of();
    /** Where classes outside the JDK call {@code Detsim.buggify()}; the agent adds to it, from any thread. */
    public static final Set<String> buggifyPlaces = ConcurrentHashMap.newKeySet();
    /** The same for {@code Detsim.sometimes}, {@code reachable} and {@code always}, by kind and text. */
    public static final Map<String, StackTraceElement> assertions = new ConcurrentHashMap<>();
    /** Code that is simulated less closely than usual. Each note is a sentence with {@code %s}, a line break, and the class or method. */
    public static final Set<String> gaps = ConcurrentHashMap.newKeySet();
    /** The names of the scheduling points, with one text for each class; see the agent's {@code ClassSites.table}. The agent adds to it. */
    public static volatile Set<String> siteNames = Set.of();
    /** Whether a class, by its internal name, keeps its static state for the whole JVM; null before the agent says so. */
    public static volatile Predicate<String> kept;
    /** Keeps the rewritten classes for the next JVM, if any are new; set by the agent. */
    public static volatile Runnable store = () -> {
    };
    /** Whether the rewriting of some class has depended on others whose internal names begin so. */
    public static volatile Predicate<String> dependedOn = start -> false;

    private DetsimClasses() {
    }

    /** The fast path: the holder with this index in the running process, or null if its class is not initialised there. */
    @ForceInline
    @Hidden
    public static Object get(int index) {
        DetsimThreadView view = DetsimThreadView.current();
        Object[] holders = view == null ? DetsimHolderTable.OUTSIDE.holders : view.holders;
        return index < holders.length ? holders[index] : null;
    }

    /** The slow path: makes the fresh holder that of the running process and initialises its class, unless that is done. */
    @Hidden
    @DontInline // C1 would inline this rare path into each use of a class, and enlarge its stack frames.
    public static Object initialize(int index, DetsimHolder fresh) {
        DetsimHolderTable process = DetsimHolderTable.current();
        DetsimInspector inspector = inspectorOf(process);
        DetsimHolder holder = inspector == null ? process.holder(index, fresh) : inspector.intercept(index, fresh);
        process.enter();
        return holder;
    }

    private static DetsimInspector inspectorOf(DetsimHolderTable process) {
        DetsimThreadView view = DetsimThreadView.current();
        return view != null && view.inspector != null && view.inspector.process == process ? view.inspector : null;
    }

    /** Waits while another thread initializes the class with this index. It does not start the initialization. */
    @Hidden
    public static void await(int index) {
        Object holder = get(index);
        DetsimRaces.holder(holder != null ? holder : awaitOther(DetsimHolderTable.current(), index));
    }

    /** An inspector hides initialized classes from the fast path. */
    private static DetsimHolder awaitOther(DetsimHolderTable process, int index) {
        DetsimInspector inspector = inspectorOf(process);
        DetsimHolder hidden = inspector == null ? null : process.initialized(index);
        return hidden != null || (inspector != null && !inspector.waits) ? hidden : process.awaitOther(index);
    }

    /** Whether all processes share the static state of a class outside the JDK. */
    static boolean isKept(Class<?> type) {
        DetsimMode.enterReal();
        try {
            return kept != null && kept.test(type.getName().replace('.', '/'));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Gives a class its index; called once by its holder's class. */
    public static int register(DetsimHolder prototype) {
        DetsimMode.enterReal();
        try {
            DetsimHolders.put(prototype.type(), prototype);
            return DetsimHolderIndexes.take(prototype.type());
        } finally {
            DetsimMode.exitReal();
        }
    }

    /**
     * Returns whether a thread of a process does the JVM's own work, such as registering an event class. Later runs skip that work, so it must
     * leave a class to be initialized by the process's first use.
     */
    private static boolean isInJvmWork() {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.real > c.escapes + c.integrationCalls
                && DetsimHolderTable.current() != DetsimHolderTable.OUTSIDE;
    }

    /** Initialises a class in the running process, as far as that is not the JVM's doing. */
    static void ensure(Class<?> type) {
        if (isInJvmWork()) {
            return;
        }
        for (Class<?> c = type; c != null && c.getClassLoader() != null; c = c.getSuperclass()) {
            DetsimHolder holder = DetsimHolders.of(c);
            if (holder != null) {
                holder.here();
                return;
            }
        }
    }
}

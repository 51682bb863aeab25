package java.lang;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.internal.misc.Unsafe;

/** The hooks of names, numbers and orders that the JDK makes from counters of the whole JVM or from addresses. */
public final class DetsimNameHooks {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long NAME = U.objectFieldOffset(Class.class, "name");
    /** The number in the name of a hidden class looks like an address, as the JDK's does. */
    private static final long ADDRESS = 0x7f00_0000_0000L;
    private static final int ALIGNMENT = 1 << 8;
    private static final int SLOTS = 1 << 14;
    private static final Counters OF_JVM = new Counters();
    private static Counters ofProject = OF_JVM;

    private DetsimNameHooks() {
    }

    /** {@code Executors$DefaultThreadFactory.poolNumber}. */
    public static int nextPool(AtomicInteger counter) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? counter.getAndIncrement() : 1 + w.identifiers.count("pool");
    }

    /** {@code Timer.nextSerialNumber}. */
    public static int nextTimer(AtomicInteger counter) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? counter.getAndIncrement() : w.identifiers.count("timer");
    }

    /** {@code CleanerImpl$InnocuousThreadFactory.cleanerThreadNumber}. */
    public static int nextCleaner(AtomicInteger counter) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? counter.getAndIncrement() : w.identifiers.count("cleaner");
    }

    /** {@code ForkJoinPool.getAndAddPoolIds}. */
    public static int nextForkJoinPool(int increment) {
        return DetsimWorld.current().identifiers.count("fork-join pool");
    }

    /** {@code ScheduledThreadPoolExecutor.sequencer}. */
    public static long nextSequence(java.util.concurrent.atomic.AtomicLong counter) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? counter.getAndIncrement() : w.identifiers.count("scheduled task");
    }

    /** The VM lists methods in the order of their names' addresses. */
    public static Method[] sortMethods(Method[] methods) {
        sort(methods);
        return methods;
    }

    /** The same for constructors. */
    public static Constructor<?>[] sortConstructors(Constructor<?>[] constructors) {
        sort(constructors);
        return constructors;
    }

    private static void sort(Executable[] members) {
        if (members.length > 1) {
            Arrays.sort(members, new Order());
        }
    }

    /** Orders methods by name, parameters and result. */
    private static final class Order implements java.util.Comparator<Executable> {
        @Override
        public int compare(Executable a, Executable b) {
            int c = a.getName().compareTo(b.getName());
            return c != 0 ? c : signature(a).compareTo(signature(b));
        }

        private static String signature(Executable e) {
            StringBuilder b = new StringBuilder();
            for (Class<?> p : e.getParameterTypes()) {
                b.append(p.getName()).append(',');
            }
            return e instanceof Method m ? b.append(m.getReturnType().getName()).toString() : b.toString();
        }
    }

    /** {@code Class.initClassName}: the address in the name of a hidden class becomes a number. */
    public static String className(String name, Object type) {
        Class<?> c = (Class<?>) type;
        int slash = name == null || c.isArray() || !c.isHidden() ? -1 : name.lastIndexOf("/0x");
        return slash < 0 ? name : name(c, name.substring(0, slash), number(c, name.substring(0, slash)));
    }

    /**
     * Names the class of a lambda. The number in it follows from what the lambda is, since the JDK makes their classes when they are first
     * used, in whatever world that is. Equal method references in one class therefore share a name, as JLS 15.13.3 allows. A counter would
     * depend on the order in which the JVM has linked them.
     */
    static void nameLambda(Class<?> type, String name, byte[] classFile) {
        name(type, name.replace('/', '.'), (Arrays.hashCode(classFile) & 0xffff_ffffL) * ALIGNMENT);
    }

    private static String name(Class<?> type, String prefix, long number) {
        String name = prefix + "/0x0000" + Long.toHexString(ADDRESS + number);
        U.putReferenceVolatile(type, NAME, name);
        return name;
    }

    /**
     * The next number for a hidden class. Classes that the JDK makes are made once in a JVM; those of the code under
     * test, in each process.
     */
    private static int number(Class<?> type, String prefix) {
        DetsimWorld w = DetsimWorld.current();
        return w == null || DetsimHiddenClassHooks.isOfJdk(prefix.replace('.', '/')) ? next(type, prefix)
                : w.identifiers.count("hidden class " + prefix);
    }

    /** The classes of a daemon's project are defined again in each build, and must get the same numbers. */
    private static int next(Class<?> type, String prefix) {
        DetsimMode.enterReal();
        try {
            return (DetsimProject.has(type) ? ofProject : OF_JVM).next(prefix);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Restarts the numbers of the project's classes. */
    static void beginBuild() {
        ofProject = new Counters();
    }

    /** Hidden classes counted by prefix of their name: an open-addressed table, for a hook may not use a map. */
    private static final class Counters {
        private final String[] prefixes = new String[SLOTS];
        private final int[] counts = new int[SLOTS];

        synchronized int next(String prefix) {
            int i = prefix.hashCode() & SLOTS - 1;
            for (int n = 0; n < SLOTS && prefixes[i] != null && !prefixes[i].equals(prefix); n++) {
                i = i + 1 & SLOTS - 1;
            }
            prefixes[i] = prefix;
            return counts[i]++;
        }
    }
}

package dev.detsim.core.process;

import dev.detsim.core.random.Draws;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A class initialiser that runs inside a world. It runs once in a JVM, in whatever world comes first, so that what it draws
 * and hashes depends on the class alone: the same in each world, for each seed, and moving nothing else.
 */
public final class Initializer {
    /** The number of polling calls from which an initializer is taken to spin. */
    private static final int MANY_CALLS = 10_000;

    /** The state of the thread's {@code ThreadLocalRandom} before the initializer. */
    public final DetsimRandom.SavedState random = new DetsimRandom.SavedState();

    private final Initializer outer;
    private final Draws draws;
    private final Map<Class<?>, Integer> hashed = new HashMap<>();
    private final Map<String, Integer> counters = new HashMap<>();
    private int threads;
    private long vainCalls;
    private final String className;
    private final DetsimHolderTable caller;
    private final int accesses;
    private @Nullable DetsimStaticFields scratch;

    /** The initialiser of a class, called by that of another one or null; {@code caller} has used the class first. */
    public Initializer(Initializer outer, String className, DetsimHolderTable caller, int accesses) {
        this.outer = outer;
        this.caller = caller;
        this.className = className;
        this.accesses = accesses;
        draws = new Draws(className.length(), className);
    }

    /** The initialiser that has called this one, or null. */
    public Initializer outer() {
        return outer;
    }

    /** The process that used the class first: what the class keeps must be of none, for it outlives them all. */
    public DetsimHolderTable caller() {
        return caller;
    }

    /** How many accesses the thread could still make before: those in here do not count. */
    public int accesses() {
        return accesses;
    }

    /** Whether it is that of a class, given by its internal name. */
    public boolean isOf(String type) {
        return className.replace('.', '/').equals(type);
    }

    /** Returns the process whose static fields of the JDK this initializer uses when a thread of {@code running} runs it. */
    public DetsimStaticFields fieldsIn(SimProcess running) {
        if (isPerProcess()) {
            return outer == null ? running.fields() : outer.fieldsIn(running);
        }
        if (scratch == null) {
            scratch = running.scratch();
        }
        return scratch;
    }

    /** {@link Statics} computes first values in each process, under names such as {@code java/lang/System.props} that no class has. */
    private boolean isPerProcess() {
        return className.indexOf('/') >= 0 && className.indexOf('.') >= 0;
    }

    /** Counts a call that may poll, and returns whether the initializer spins. */
    public boolean repeatsVainCall() {
        return ++vainCalls > MANY_CALLS;
    }

    /** The next 64 random bits for a purpose. */
    public long draw(int purpose) {
        return Draws.mix(draws.next() + purpose);
    }

    /** The next value, from 0 on, of a counter that names things. */
    public int count(String counter) {
        return counters.merge(counter, 1, Integer::sum) - 1;
    }

    /** What a thread that it makes should be known by: positive, 31 bits. */
    public long nextThread() {
        return Hashes.of(className, ++threads);
    }

    /** The identity hash of the next object of a class. */
    public int hashFor(Class<?> type) {
        int n = hashed.merge(type, 1, Integer::sum);
        return Hashes.of(className + '/' + type.getName(), n);
    }
}

package dev.detsim.core.process;

import dev.detsim.core.random.Draws;
import dev.detsim.core.random.Seed;
import dev.detsim.core.random.SeedInput;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The numbers that a process gives to what it makes: identity hashes, ids and names of threads, pools and the like.
 * They depend on the seed, the node's name and how often that was started, and not on other processes of the world.
 */
public final class Numbers {
    private static final AtomicLong PROCESSES = new AtomicLong();
    /** Tells the process from all others of the JVM. */
    private final long process = PROCESSES.incrementAndGet();
    private final Seed seed;
    private final Hashes hashes;
    private final ThreadIds threadIds = new ThreadIds(DetsimThreads.idBase(process));
    private final Map<String, Integer> counters = new TreeMap<>();
    private final Seed salt;
    private int threads;

    /** The numbers of the {@code run}-th process of a node. */
    public Numbers(Seed world, String node, int run) {
        seed = world.derive(key -> Draws.mix(new Draws(key, "node " + node).next() + run));
        hashes = new Hashes(seed);
        salt = seed.derive(key -> new Draws(key, "sets").next() >>> 32);
    }

    /** 32 bits for the order of {@code Set.of} and {@code Map.of}. */
    public long salt() {
        return salt.read(SeedInput.HASH_ORDER);
    }

    /** Whether the VM knows a thread of this process by this id. */
    public boolean isIdOfThread(long id) {
        return DetsimThreads.processOfId(id) == process;
    }

    /** The number of a new thread, from 0 on. */
    public int nextThread() {
        return threads++;
    }

    /** The key of the random streams of a thread. */
    public Seed keyOf(int thread) {
        return seed.derive(key -> Draws.mix(key + thread));
    }

    /** The id of a new thread: unique in the JVM, as the VM takes it for the owner of monitors. */
    public long nextThreadId(@Nullable Initializer initializer) {
        return threadIds.next(initializer);
    }

    /** The identity hash of the next object of the class: positive, 31 bits. */
    public int nextHash(Class<?> type) {
        return hashes.next(type);
    }

    /** Lets the classes of a dead process be unloaded. */
    void forgetClasses() {
        hashes.clear();
    }

    /** The next value, from 0 on, of a counter that names things. */
    public int count(String counter) {
        return counters.merge(counter, 1, Integer::sum) - 1;
    }
}

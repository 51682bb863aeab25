package dev.detsim.core.process;

import dev.detsim.core.random.Draws;
import dev.detsim.core.random.Seed;
import java.util.IdentityHashMap;
import java.util.Map;

/** Identity hashes of a process: f(process, class, n-th of its class). */
final class Hashes {
    private final Seed process;
    /** Never iterated. A {@code HashMap} of classes would cost a stack walk, which decides whether its order follows the seed. */
    private final Map<Class<?>, Stream> streams = new IdentityHashMap<>();

    /** The hashes of the process with this key. */
    Hashes(Seed process) {
        this.process = process;
    }

    /** The hash of the next object of the class: positive, 31 bits. */
    int next(Class<?> type) {
        long key = process.readForHash(type);
        Stream s = streams.get(type);
        if (s == null) {
            s = new Stream(new Draws(key, type.getName()).next());
            streams.put(type, s);
        }
        return positive(Draws.mix(s.key + ++s.count * 0x9E3779B97F4A7C15L));
    }

    void clear() {
        streams.clear();
    }

    /** The hash of the {@code n}-th object that {@code label} names. */
    static int of(String label, int n) {
        return positive(new Draws(n, label).next());
    }

    private static int positive(long bits) {
        int h = (int) (bits & 0x7fffffff);
        return h == 0 ? 1 : h;
    }

    private static final class Stream {
        final long key;
        long count;

        Stream(long key) {
            this.key = key;
        }
    }
}

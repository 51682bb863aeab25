package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** A value that is made when it is first asked for is made twice, and the two threads go on with different ones. */
final class LazyValue {
    private @Nullable Object value;

    static void wrong() throws Exception {
        var lazy = new LazyValue();
        var seen = new AtomicReferenceArray<Object>(2);
        Crew.run(() -> seen.set(0, lazy.get()), () -> seen.set(1, lazy.get()));
        Crew.check(seen.get(0) == seen.get(1), "the value was made twice");
    }

    static void right() throws Exception {
        var lazy = new LazyValue();
        var seen = new AtomicReferenceArray<Object>(2);
        Crew.run(() -> seen.set(0, lazy.getAlone()), () -> seen.set(1, lazy.getAlone()));
        Crew.check(seen.get(0) == seen.get(1), "the value was made twice");
    }

    private Object get() {
        Object result = value;
        if (result == null) {
            result = new Object();
            value = result;
        }
        return result;
    }

    private synchronized Object getAlone() {
        return get();
    }
}

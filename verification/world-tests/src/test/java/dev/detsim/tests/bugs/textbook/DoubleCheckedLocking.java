package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Double-checked locking that sets the field first and fills the object afterwards: the first check lets others see it empty. */
final class DoubleCheckedLocking {
    private volatile @Nullable Map<String, Integer> settings;

    static void wrong() throws Exception {
        var program = new DoubleCheckedLocking();
        Crew.run(() -> use(program::early), () -> use(program::early));
    }

    static void right() throws Exception {
        var program = new DoubleCheckedLocking();
        Crew.run(() -> use(program::late), () -> use(program::late));
    }

    private static void use(Supplier<Map<String, Integer>> settings) {
        Crew.check(settings.get().containsKey("port"), "the settings are not loaded yet");
    }

    private Map<String, Integer> early() {
        Map<String, Integer> seen = settings;
        if (seen == null) {
            synchronized (this) {
                seen = settings;
                if (seen == null) {
                    seen = new ConcurrentHashMap<>();
                    settings = seen;
                    seen.put("port", 80);
                }
            }
        }
        return seen;
    }

    private Map<String, Integer> late() {
        Map<String, Integer> seen = settings;
        if (seen == null) {
            synchronized (this) {
                seen = settings;
                if (seen == null) {
                    seen = new ConcurrentHashMap<>();
                    seen.put("port", 80);
                    settings = seen;
                }
            }
        }
        return seen;
    }
}

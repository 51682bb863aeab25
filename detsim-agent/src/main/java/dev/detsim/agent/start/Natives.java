package dev.detsim.agent.start;

import dev.detsim.agent.classfile.ClassOutline;
import java.util.List;
import java.util.function.Predicate;

/**
 * The libraries with native code that may be loaded in worlds: well-known ones that only compute, SQLite, whose calls of the system are
 * simulated, and those that the user names by the packages and classes that load them.
 */
final class Natives {
    private static final String PROPERTY = "detsim.natives";
    private static final List<String> KNOWN =
            List.of("com.github.luben.zstd.", "net.jpountz.", "org.conscrypt.", "org.rocksdb.", "org.sqlite.",
                    "org.xerial.snappy.");

    private Natives() {
    }

    /** Returns whether a class has native methods that need guards. Those of the well-known libraries stay as they are. */
    static boolean needGuards(String className, byte[] classFile) {
        for (ClassOutline.Part method : ClassOutline.of(classFile).methods()) {
            if (method.isNative()) {
                return !isKnown(className.replace('/', '.'));
            }
        }
        return false;
    }

    private static boolean isKnown(String className) {
        for (String prefix : KNOWN) {
            if (className.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a class, by its internal name, may load its library. */
    static Predicate<String> admitted() {
        return new Shared(PROPERTY, () -> OptionProperties.find(PROPERTY), KNOWN, Shared::missing);
    }
}

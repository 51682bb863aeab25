package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.classfile.ClassOutline;
import dev.detsim.agent.statics.JdkPackages;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A thread-safe cache of the nearest JDK class among a class and its superclasses. It keeps no class loader alive. */
final class JdkSuperclasses {
    private final Map<@Nullable ClassLoader, Map<String, String>> byLoader = new WeakHashMap<>();

    /** Returns the lookup for the classes of one loader, by internal name. It yields {@code Object} if a class file is missing. */
    synchronized UnaryOperator<String> in(@Nullable ClassLoader loader) {
        Map<String, String> known = byLoader.computeIfAbsent(loader, _ -> new ConcurrentHashMap<>());
        return type -> find(loader, type, known);
    }

    private static String find(@Nullable ClassLoader loader, String type, Map<String, String> known) {
        String found = JdkPackages.contains(type) ? type : known.get(type);
        if (found == null) {
            byte[] classFile = ClassFileReader.tryRead(loader, type);
            String parent = classFile == null ? null : ClassOutline.of(classFile).superName();
            found = parent == null ? "java/lang/Object" : find(loader, parent, known);
            known.put(type, found);
        }
        return found;
    }
}

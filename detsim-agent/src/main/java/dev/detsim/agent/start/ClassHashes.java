package dev.detsim.agent.start;

import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives class objects their hash before rewritten code asks for it. Classes that were hashed before the agent came get
 * the right one, too, if no program has run yet. Otherwise they are remembered and keep theirs, since they may be in
 * tables of the program.
 */
final class ClassHashes {
    private ClassHashes() {
    }

    /**
     * Hashes the loaded classes when the agent starts. It is not known yet which hashes the classes in the JDK's
     * archive have.
     */
    static void begin(Instrumentation instrumentation) {
        List<Class<?>> loaded = loaded(instrumentation);
        loaded.forEach(DetsimHashes::seedClass);
        loaded.forEach(DetsimHashes::prehashed);
    }

    /**
     * Hashes the loaded classes. To be called once the hashes of the archive are known, and again when more classes
     * have been loaded.
     */
    static void settle(Instrumentation instrumentation) {
        List<Class<?>> loaded = loaded(instrumentation);
        loaded.forEach(DetsimHashes::seedClass);
        List<Class<?>> strange = loaded.stream().filter(DetsimHashes::isStrange).toList();
        if (!strange.isEmpty() && loaded.stream()
                .allMatch(type -> DetsimOrigin.isJdk(type) || DetsimOrigin.isAgent(type.getPackageName() + "."))) {
            DetsimClassTables.renew(strange);
        }
        loaded.forEach(DetsimHashes::prehashed);
    }

    private static List<Class<?>> loaded(Instrumentation instrumentation) {
        List<Class<?>> loaded = new ArrayList<>(DetsimHashes.PRIMITIVES);
        for (Class<?> c : instrumentation.getAllLoadedClasses()) {
            loaded.add(c);
        }
        return loaded;
    }
}

package dev.detsim.agent.start;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import jdk.internal.misc.Unsafe;

/** Opens java.base to detsim, and fixes the order of immutable collections. */
final class JavaBase {
    /** Code of detsim uses what is not exported of these. */
    private static final List<String> OPENED = List.of("java.io", "java.lang", "java.lang.invoke", "java.net",
            "java.nio", "java.nio.channels", "java.util", "java.util.concurrent", "jdk.internal.access",
            "jdk.internal.misc", "jdk.internal.vm", "sun.net", "sun.nio.ch", "sun.nio.fs");
    private static final Module BASE = Object.class.getModule();
    private static final long SALT = 0x3243F6A8L;

    private JavaBase() {
    }

    /**
     * Opens java.base to the unnamed module of the class path, where the JVM puts the agent's jar, and to that of detsim's
     * core, which is mostly the same; and, for the {@link SecondAgent}, the code that starts agents. Returns the packages that were not open before.
     */
    static Collection<String> open(Instrumentation instrumentation) {
        Module own = JavaBase.class.getModule();
        Set<Module> to = modules();
        Map<String, Set<Module>> packages = new HashMap<>();
        for (String name : OPENED) {
            if (!BASE.isOpen(name, own)) {
                packages.put(name, to);
            }
        }
        instrumentation.redefineModule(BASE, Set.of(), packages, packages, Set.of(), Map.of());
        instrumentation.redefineModule(Instrumentation.class.getModule(), Set.of(), Map.of("sun.instrument", to),
                Map.of(), Set.of(), Map.of());
        return packages.keySet();
    }

    /** Closes to reflection what was opened: the code under test is in the same module. */
    static void closeToReflection(Collection<String> opened) throws ReflectiveOperationException {
        for (Module module : modules()) {
            DetsimModules.closeToReflection(BASE, opened, module);
        }
    }

    private static Set<Module> modules() {
        return Set.copyOf(List.of(JavaBase.class.getModule(), ClassPath.loader().getUnnamedModule()));
    }

    /**
     * The order of Set.of and Map.of comes from the clock at the JVM's start. The fields are static and final: code
     * compiled earlier keeps the old value until {@link Retransformation} drops it, so this is done first.
     */
    static void fixOrderOfImmutableCollections() throws ReflectiveOperationException {
        Class<?> collections = Class.forName("java.util.ImmutableCollections");
        Unsafe unsafe = Unsafe.getUnsafe();
        Field salt = collections.getDeclaredField("SALT32L");
        unsafe.putLong(unsafe.staticFieldBase(salt), unsafe.staticFieldOffset(salt), SALT);
        Field reverse = collections.getDeclaredField("REVERSE");
        unsafe.putBoolean(unsafe.staticFieldBase(reverse), unsafe.staticFieldOffset(reverse), false);
    }
}

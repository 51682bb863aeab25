package dev.detsim.agent.start;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.lang.reflect.Method;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/**
 * Stands in for a transformer with which an IDE records asynchronous stack traces, so that a seed gives the same run there as in a build.
 *
 * <p>IntelliJ IDEA adds its own agent to Run and Debug, and that of Kotlin's coroutines to Debug. They rename methods of futures, event loops
 * and coroutines, and add calls that hash objects and read the real clock. This transformer changes no code. A class that was loaded earlier
 * keeps the methods that it got then, unused, because the JVM cannot delete a method.
 */
record MutedTransformer(ClassFileTransformer original) implements ClassFileTransformer {
    /** The package of the JDK classes that these transformers change, apart from those that detsim rewrites anyway. */
    static final String CHANGED_PACKAGE = "java/util/concurrent/";

    /** Returns whether the transformers of a class are muted. Those that implement breakpoints are not. */
    static boolean mutes(String className) {
        return className.startsWith("com.intellij.rt.debugger.agent.") ? !className.contains("Breakpoint")
                : className.startsWith("kotlinx.coroutines.debug.");
    }

    @Override
    public byte @Nullable [] transform(@Nullable Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile)
            throws IllegalClassFormatException {
        if (redefined == null) {
            return null;
        }
        byte[] changed = original.transform(module, loader, name, redefined, domain, classFile);
        return changed == null || changed == classFile ? null : withAddedMethods(classFile, changed, redefined);
    }

    /** Returns the class file with those further methods of {@code changed} that the loaded class has, or null if there are none. */
    private static byte @Nullable [] withAddedMethods(byte[] classFile, byte[] changed, Class<?> loaded) {
        Set<String> added = new HashSet<>();
        for (Method method : loaded.getDeclaredMethods()) {
            added.add(method.getName() + Type.getMethodDescriptor(method));
        }
        ClassNode result = parse(classFile);
        result.methods.forEach(method -> added.remove(method.name + method.desc));
        if (added.isEmpty()) {
            return null;
        }
        parse(changed).methods.stream().filter(method -> added.contains(method.name + method.desc))
                .forEach(result.methods::add);
        ClassWriter writer = new ClassWriter(0);
        result.accept(writer);
        return writer.toByteArray();
    }

    private static ClassNode parse(byte[] classFile) {
        ClassNode node = new ClassNode();
        new ClassReader(classFile).accept(node, 0);
        return node;
    }
}

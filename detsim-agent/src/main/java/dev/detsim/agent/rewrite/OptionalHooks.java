package dev.detsim.agent.rewrite;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The insertion of hooks that only observe a run, and that a method can therefore do without. */
final class OptionalHooks {
    private OptionalHooks() {
    }

    /**
     * Returns the class with hooks, or null if no method got any. A method that would exceed 64 KB gets none, and is reported to
     * {@code gaps}.
     *
     * @param inserter inserts the hooks into one method, and returns whether it inserted any
     */
    static byte @Nullable [] insert(byte[] classFile, BiPredicate<ClassNode, MethodNode> inserter,
            Consumer<String> gaps) {
        ClassReader reader = new ClassReader(classFile);
        Set<String> tooLarge = new HashSet<>(); // never iterated
        while (true) {
            ClassNode type = new ClassNode();
            reader.accept(type, 0);
            boolean changed = false;
            for (MethodNode method : type.methods) {
                if (method.instructions.size() > 0 && !tooLarge.contains(method.name + method.desc)) {
                    changed |= inserter.test(type, method);
                }
            }
            try {
                return changed ? ClassBytes.of(type, new ClassWriter(reader, ClassWriter.COMPUTE_MAXS)) : null;
            } catch (MethodTooLargeException e) {
                if (!tooLarge.add(e.getMethodName() + e.getDescriptor())) {
                    throw e;
                }
                gaps.accept(Gap.UNWATCHED.in(type.name, e.getMethodName()));
            }
        }
    }
}

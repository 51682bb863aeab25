package dev.detsim.agent.rewrite;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Writes a rewritten class. ASM computes the size of each method's stack and local variables, but it rejects some subroutines
 * ({@code jsr} and {@code ret}) that the JVM accepts. Methods with subroutines therefore get an upper bound instead.
 */
public final class ClassBytes {
    /** More slots than any inserted code adds to the operand stack. */
    private static final int SPARE_STACK = 16;

    private ClassBytes() {
    }

    /** Returns the class file. The writer must have been created with {@code COMPUTE_MAXS} or {@code COMPUTE_FRAMES}. */
    public static byte[] of(ClassNode type, ClassWriter writer) {
        writer.setComputeLimits(Integer.MAX_VALUE, Long.MAX_VALUE);
        if (type.methods.stream().noneMatch(ClassBytes::hasSubroutines)) {
            // After setFlags, ASM would ignore the stack map frames, and with them the unreachable code that the JVM verifies too.
            type.accept(writer);
            return writer.toByteArray();
        }
        int computed = writer.hasFlags(ClassWriter.COMPUTE_FRAMES) ? ClassWriter.COMPUTE_FRAMES
                : ClassWriter.COMPUTE_MAXS;
        type.methods.stream().filter(ClassBytes::hasSubroutines).forEach(ClassBytes::setUpperBounds);
        type.accept(new ClassVisitor(Opcodes.ASM9, writer) {
            private int index;

            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
                    String @Nullable [] exceptions) {
                writer.setFlags(hasSubroutines(type.methods.get(index++)) ? 0 : computed);
                return super.visitMethod(access, name, descriptor, signature, exceptions);
            }
        });
        return writer.toByteArray();
    }

    private static boolean hasSubroutines(MethodNode method) {
        for (AbstractInsnNode i : method.instructions) {
            if (i.getOpcode() == Opcodes.JSR) {
                return true;
            }
        }
        return false;
    }

    private static void setUpperBounds(MethodNode method) {
        method.maxStack += SPARE_STACK;
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof VarInsnNode variable) {
                method.maxLocals = Math.max(method.maxLocals, variable.var + 2);
            }
        }
    }
}

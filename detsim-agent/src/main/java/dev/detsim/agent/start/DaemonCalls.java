package dev.detsim.agent.start;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds the calls of {@link DetsimProject} that a daemon needs in a few classes of libraries. No simulation can observe them. */
final class DaemonCalls {
    private static final String PROJECT = Type.getInternalName(DetsimProject.class);

    private DaemonCalls() {
    }

    /** Returns a class whose initializer reports its start and its end. The rule {@code init} does that for rewritten classes. */
    static byte[] aroundInitializer(String name, byte[] classFile) {
        if (new ClassReader(classFile).readShort(6) < Opcodes.V1_5) { // An older class file cannot name its class.
            return classFile;
        }
        return edit(classFile, (method, next) -> !method.equals("<clinit>()V") ? next : new Longer(next) {
            @Override
            public void visitCode() {
                super.visitCode();
                visitLdcInsn(name);
                visitMethodInsn(Opcodes.INVOKESTATIC, PROJECT, "initializing", "(Ljava/lang/String;)V", false);
            }

            @Override
            public void visitInsn(int opcode) {
                if (opcode == Opcodes.RETURN) {
                    visitLdcInsn(Type.getObjectType(name));
                    visitMethodInsn(Opcodes.INVOKESTATIC, PROJECT, "initialized", "(Ljava/lang/Class;)V", false);
                }
                super.visitInsn(opcode);
            }
        });
    }

    /** Returns a class whose methods report that a build uses it. */
    static byte[] onEachCall(int index, byte[] classFile) {
        return edit(classFile, (_, next) -> new Longer(next) {
            @Override
            public void visitCode() {
                super.visitCode();
                visitLdcInsn(index);
                visitMethodInsn(Opcodes.INVOKESTATIC, PROJECT, "uses", "(I)V", false);
            }
        });
    }

    /** The editor gets a method's name and descriptor. A method or class that cannot grow stays as it is. */
    private static byte[] edit(byte[] classFile, BiFunction<String, MethodVisitor, MethodVisitor> editor) {
        Set<String> full = new HashSet<>();
        while (true) {
            var reader = new ClassReader(classFile);
            var writer = new ClassWriter(reader, 0);
            reader.accept(new ClassVisitor(Opcodes.ASM9, writer) {
                @Override
                public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
                        String[] exceptions) {
                    var next = super.visitMethod(access, name, descriptor, signature, exceptions);
                    return full.contains(name + descriptor) ? next : editor.apply(name + descriptor, next);
                }
            }, 0);
            try {
                return writer.toByteArray();
            } catch (MethodTooLargeException e) {
                full.add(e.getMethodName() + e.getDescriptor());
            } catch (ClassTooLargeException e) {
                return classFile;
            }
        }
    }

    /** Makes room on the operand stack for the argument of an added call. */
    private static class Longer extends MethodVisitor {
        Longer(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            super.visitMaxs(stack + 1, locals);
        }
    }
}

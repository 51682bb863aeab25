package dev.detsim.agent.start;

import dev.detsim.agent.statics.Probes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds the calls of {@link DetsimProject} that a daemon needs in a few classes of libraries, and those of {@link DetsimInputs} in the project. No simulation can observe them. */
final class DaemonCalls {
    private static final String PROJECT = "java/lang/DetsimProject";
    private static final String INPUTS = "java/lang/DetsimInputs";

    private DaemonCalls() {
    }

    /** Returns a class whose initializer reports its start and its end, also if it throws. The rule {@code init} does that for rewritten classes. */
    static byte[] aroundInitializer(String name, byte[] classFile) {
        int version = new ClassReader(classFile).readShort(6);
        if (version < Opcodes.V1_5) { // An older class file cannot name its class.
            return classFile;
        }
        return edit(classFile, (method, next) -> !method.equals("<clinit>()V") ? next
                : new Initializer(next, name, version >= Opcodes.V1_6), () -> {});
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
        }, () -> {});
    }

    /** Returns a class of the project that reports its use by each world. {@code onGap} runs if a method cannot report it. */
    static byte[] trackingInputs(int index, byte[] classFile, Runnable onGap) {
        return edit(classFile, (method, next) -> Probes.isInit(method.substring(0, method.indexOf('('))) ? next
                : new Tracking(next, index, !method.equals("<clinit>()V")), onGap);
    }

    /** The editor gets a method's name and descriptor. A method or class that cannot grow stays as it is, and {@code onGap} runs. */
    private static byte[] edit(byte[] classFile, BiFunction<String, MethodVisitor, MethodVisitor> editor,
            Runnable onGap) {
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
                onGap.run();
                full.add(e.getMethodName() + e.getDescriptor());
            } catch (ClassTooLargeException e) {
                onGap.run();
                return classFile;
            }
        }
    }

    /** Reports the start of a method, and exchanges the array that JaCoCo fetches there. A static initializer counts as a declaration instead. */
    private static final class Tracking extends Longer {
        private final int index;
        private final boolean reportsStart;

        Tracking(MethodVisitor next, int index, boolean reportsStart) {
            super(next);
            this.index = index;
            this.reportsStart = reportsStart;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (reportsStart) {
                callWithIndex("runs", "(I)V");
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            super.visitLdcInsn(value);
            if (value instanceof ConstantDynamic constant && Probes.isArray(constant)) {
                exchangeProbes();
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            if (Probes.isInit(name)) {
                exchangeProbes();
            }
        }

        private void exchangeProbes() {
            callWithIndex("probes", "(Ljava/lang/Object;I)[Z");
        }

        private void callWithIndex(String hook, String descriptor) {
            super.visitLdcInsn(index);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, INPUTS, hook, descriptor, false);
        }
    }

    /** Reports the start of an initializer, each return, and each exception that leaves it. */
    private static final class Initializer extends Longer {
        private final Label start = new Label();
        private final String owner;
        private final boolean hasFrames;

        Initializer(MethodVisitor next, String owner, boolean hasFrames) {
            super(next);
            this.owner = owner;
            this.hasFrames = hasFrames;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            visitLdcInsn(owner);
            visitMethodInsn(Opcodes.INVOKESTATIC, PROJECT, "initializing", "(Ljava/lang/String;)V", false);
            visitLabel(start);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN) {
                reportEnd();
            }
            super.visitInsn(opcode);
        }

        /** The added handler comes last in the exception table, so that the initializer's own handlers take precedence. */
        @Override
        public void visitMaxs(int stack, int locals) {
            var handler = new Label();
            visitTryCatchBlock(start, handler, handler, null);
            visitLabel(handler);
            if (hasFrames) {
                visitFrame(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {Type.getInternalName(Throwable.class)});
            }
            reportEnd();
            visitInsn(Opcodes.ATHROW);
            super.visitMaxs(Math.max(stack, 1), locals);
        }

        private void reportEnd() {
            visitLdcInsn(Type.getObjectType(owner));
            visitMethodInsn(Opcodes.INVOKESTATIC, PROJECT, "initialized", "(Ljava/lang/Class;)V", false);
        }
    }

    /** Adds one slot to the operand stack, for the argument of an added call. */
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

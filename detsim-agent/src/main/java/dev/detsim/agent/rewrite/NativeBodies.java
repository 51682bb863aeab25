package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Gives the native methods of simulated libraries a body, which tells when C code begins and ends. Two native methods take its place, with
 * other names: the JVM finds the C function of the real one without the prefix, and that of the one for worlds in the copy of the library.
 */
public final class NativeBodies {
    /** Begins the names of the native methods. */
    public static final String PREFIX = "detsim$";
    /** Comes between that and the name of a native method for worlds. */
    private static final String WORLD = "world$";
    private static final Set<String> CLASSES = Set.of("org/sqlite/core/NativeDB", "com/kenai/jffi/Foreign");
    private static final String ROCKS_DB = "org/rocksdb/";
    private static final String HOOKS = "java/lang/DetsimNativeCalls";
    /** The offset of the major version in a class file. */
    private static final int MAJOR = 6;
    private static final int OF_THE_BODY = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED | Opcodes.ACC_SYNCHRONIZED;

    private NativeBodies() {
    }

    /** Whether a class may have such methods, by its internal name. */
    public static boolean concern(String className) {
        return className.startsWith(ROCKS_DB) || CLASSES.contains(className);
    }

    /** The class with bodies for its native methods. */
    public static byte[] add(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new Adder(writer, reader.getClassName(), reader.readUnsignedShort(MAJOR) >= Opcodes.V1_6), 0);
        return writer.toByteArray();
    }

    static void loadArguments(MethodVisitor code, boolean isStatic, String descriptor) {
        int local = 0;
        if (!isStatic) {
            code.visitVarInsn(Opcodes.ALOAD, local++);
        }
        for (Type type : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(type.getOpcode(Opcodes.ILOAD), local);
            local += type.getSize();
        }
    }

    private static final class Adder extends ClassVisitor {
        private final String owner;
        private final boolean hasFrames;

        Adder(ClassWriter writer, String owner, boolean hasFrames) {
            super(Opcodes.ASM9, writer);
            this.owner = owner;
            this.hasFrames = hasFrames;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
                String @Nullable [] exceptions) {
            if ((access & Opcodes.ACC_NATIVE) == 0) {
                return super.visitMethod(access, name, descriptor, signature, exceptions);
            }
            MethodVisitor code =
                    super.visitMethod(access & ~Opcodes.ACC_NATIVE, name, descriptor, signature, exceptions);
            body(code, (access & Opcodes.ACC_STATIC) != 0, name, descriptor);
            int hidden = access & ~OF_THE_BODY | Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;
            super.visitMethod(hidden, PREFIX + WORLD + name, descriptor, null, exceptions).visitEnd();
            return super.visitMethod(hidden, PREFIX + name, descriptor, null, exceptions);
        }

        private void body(MethodVisitor code, boolean isStatic, String name, String descriptor) {
            Label real = new Label();
            Label begin = new Label();
            Label end = new Label();
            Label handler = new Label();
            code.visitCode();
            code.visitTryCatchBlock(begin, end, handler, null);
            code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "enter", "()Z", false);
            code.visitJumpInsn(Opcodes.IFEQ, real);
            code.visitLabel(begin);
            call(code, isStatic, PREFIX + WORLD + name, descriptor);
            code.visitLabel(end);
            leave(code);
            code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
            code.visitLabel(handler);
            if (hasFrames) {
                code.visitFrame(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
            }
            leave(code);
            code.visitInsn(Opcodes.ATHROW);
            code.visitLabel(real);
            if (hasFrames) {
                frameOfArguments(code, isStatic, descriptor);
            }
            call(code, isStatic, PREFIX + name, descriptor);
            code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
            code.visitMaxs(0, 0);
            code.visitEnd();
        }

        /** All arguments are there, and nothing else. */
        private void frameOfArguments(MethodVisitor code, boolean isStatic, String descriptor) {
            List<Object> locals = new ArrayList<>();
            if (!isStatic) {
                locals.add(owner);
            }
            for (Type type : Type.getArgumentTypes(descriptor)) {
                locals.add(switch (type.getSort()) {
                    case Type.LONG -> Opcodes.LONG;
                    case Type.DOUBLE -> Opcodes.DOUBLE;
                    case Type.FLOAT -> Opcodes.FLOAT;
                    case Type.OBJECT, Type.ARRAY -> type.getInternalName();
                    default -> Opcodes.INTEGER;
                });
            }
            code.visitFrame(Opcodes.F_FULL, locals.size(), locals.toArray(), 0, new Object[0]);
        }

        private void call(MethodVisitor code, boolean isStatic, String name, String descriptor) {
            loadArguments(code, isStatic, descriptor);
            code.visitMethodInsn(isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL, owner, name, descriptor,
                    false);
        }

        private static void leave(MethodVisitor code) {
            code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "leave", "()V", false);
        }
    }
}

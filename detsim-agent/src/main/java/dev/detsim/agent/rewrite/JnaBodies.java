package dev.detsim.agent.rewrite;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Gives native methods bodies that call {@code DetsimJnaHooks}. JNA's own class keeps its native methods under other names, for code outside
 * the worlds. A class that JNA maps directly is already loaded and cannot get more methods, so its bodies call the hook in any case.
 */
public final class JnaBodies extends ClassVisitor {
    /** The internal name of the class with JNA's own native methods, all of which are static. */
    public static final String NATIVE = "com/sun/jna/Native";
    private static final String HOOKS = "java/lang/DetsimJnaHooks";
    private static final String HOOK_TYPE = "(Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/Object;";
    /** The wrapper classes, by {@link Type#getSort}. */
    private static final String[] WRAPPERS =
            {"Void", "Boolean", "Character", "Byte", "Short", "Integer", "Float", "Long", "Double"};
    /** The offset of the major version in a class file. */
    private static final int MAJOR = 6;

    private final boolean isJna;
    private final boolean hasFrames;

    private JnaBodies(ClassReader reader, ClassWriter writer) {
        super(Opcodes.ASM9, writer);
        isJna = reader.getClassName().equals(NATIVE);
        hasFrames = reader.readUnsignedShort(MAJOR) >= Opcodes.V1_6;
    }

    /** Returns the class with bodies for its native methods. */
    public static byte[] add(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new JnaBodies(reader, writer), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
            String @Nullable [] exceptions) {
        if ((access & Opcodes.ACC_NATIVE) == 0) {
            return super.visitMethod(access, name, descriptor, signature, exceptions);
        }
        if (isJna) {
            super.visitMethod(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_NATIVE | Opcodes.ACC_SYNTHETIC,
                    NativeBodies.PREFIX + name, descriptor, null, exceptions).visitEnd();
        }
        MethodVisitor method = super.visitMethod(access & ~Opcodes.ACC_NATIVE, name, descriptor, signature, exceptions);
        return new MethodVisitor(Opcodes.ASM9, method) {
            @Override
            public void visitEnd() {
                method.visitCode();
                if (isJna) {
                    callRealUnlessHandled(method, name, descriptor);
                }
                method.visitLdcInsn(isJna ? name : name.replace(NativeBodies.PREFIX, "") + descriptor);
                loadBoxedArguments(method, (access & Opcodes.ACC_STATIC) != 0 ? 0 : 1, descriptor);
                method.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, isJna ? "callNative" : "callMapped", HOOK_TYPE,
                        false);
                returnUnboxed(method, Type.getReturnType(descriptor));
                method.visitMaxs(0, 0);
                method.visitEnd();
            }
        };
    }

    private void callRealUnlessHandled(MethodVisitor code, String name, String descriptor) {
        Label handled = new Label();
        code.visitLdcInsn(name);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "handles", "(Ljava/lang/String;)Z", false);
        code.visitJumpInsn(Opcodes.IFNE, handled);
        NativeBodies.loadArguments(code, true, descriptor);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, NATIVE, NativeBodies.PREFIX + name, descriptor, false);
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitLabel(handled);
        if (hasFrames) {
            code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        }
    }

    private static void loadBoxedArguments(MethodVisitor code, int firstLocal, String descriptor) {
        Type[] types = Type.getArgumentTypes(descriptor);
        code.visitIntInsn(Opcodes.SIPUSH, types.length);
        code.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
        int local = firstLocal;
        for (int i = 0; i < types.length; i++) {
            code.visitInsn(Opcodes.DUP);
            code.visitIntInsn(Opcodes.SIPUSH, i);
            code.visitVarInsn(types[i].getOpcode(Opcodes.ILOAD), local);
            if (types[i].getSort() < WRAPPERS.length) {
                code.visitMethodInsn(Opcodes.INVOKESTATIC, wrapper(types[i]), "valueOf",
                        "(" + types[i] + ")L" + wrapper(types[i]) + ";", false);
            }
            code.visitInsn(Opcodes.AASTORE);
            local += types[i].getSize();
        }
    }

    private static void returnUnboxed(MethodVisitor code, Type type) {
        if (type.getSort() >= WRAPPERS.length) {
            code.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
        } else if (type.getSort() != Type.VOID) {
            code.visitTypeInsn(Opcodes.CHECKCAST, wrapper(type));
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, wrapper(type), type.getClassName() + "Value", "()" + type,
                    false);
        }
        code.visitInsn(type.getOpcode(Opcodes.IRETURN));
    }

    private static String wrapper(Type primitive) {
        return "java/lang/" + WRAPPERS[primitive.getSort()];
    }
}

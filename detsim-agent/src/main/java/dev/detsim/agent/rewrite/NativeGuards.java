package dev.detsim.agent.rewrite;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Gives each native method a body that asks {@code DetsimNativeGuard} before it calls a renamed copy of the method. The JVM finds the C
 * function without the {@linkplain NativeBodies#PREFIX prefix}. The copy is marked as a bridge, by which reflection knows and hides it.
 */
public final class NativeGuards extends ClassVisitor {
    private static final int RENAMED =
            Opcodes.ACC_PRIVATE | Opcodes.ACC_NATIVE | Opcodes.ACC_SYNTHETIC | Opcodes.ACC_BRIDGE;

    private final String owner;

    private NativeGuards(ClassWriter writer, String owner) {
        super(Opcodes.ASM9, writer);
        this.owner = owner;
    }

    /** Returns the class with guards for its native methods. */
    public static byte[] add(byte[] classFile) {
        var reader = new ClassReader(classFile);
        var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new NativeGuards(writer, reader.getClassName()), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
            String @Nullable [] exceptions) {
        if ((access & Opcodes.ACC_NATIVE) == 0) {
            return super.visitMethod(access, name, descriptor, signature, exceptions);
        }
        super.visitMethod(RENAMED | (access & Opcodes.ACC_STATIC), NativeBodies.PREFIX + name, descriptor, null,
                exceptions).visitEnd();
        var guard = super.visitMethod(access & ~Opcodes.ACC_NATIVE, name, descriptor, signature, exceptions);
        return new MethodVisitor(Opcodes.ASM9, guard) {
            @Override
            public void visitEnd() {
                writeBody(guard, (access & Opcodes.ACC_STATIC) != 0, name, descriptor);
            }
        };
    }

    private void writeBody(MethodVisitor code, boolean isStatic, String name, String descriptor) {
        String symbol = "Java_" + mangled(owner) + "_" + mangled(name);
        code.visitCode();
        code.visitLdcInsn(name);
        code.visitLdcInsn(symbol);
        code.visitLdcInsn(symbol + "__" + mangled(descriptor.substring(1, descriptor.indexOf(')'))));
        code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/DetsimNativeGuard", "check",
                "(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;)V", false);
        NativeBodies.loadArguments(code, isStatic, descriptor);
        code.visitMethodInsn(isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL, owner, NativeBodies.PREFIX + name,
                descriptor, false);
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    /** Escapes a name as the JNI specification does, in "Resolving Native Method Names". */
    private static String mangled(String name) {
        var symbol = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            switch (c) {
                case '/' -> symbol.append('_');
                case '_' -> symbol.append("_1");
                case ';' -> symbol.append("_2");
                case '[' -> symbol.append("_3");
                default -> symbol.append(c < 0x80 && Character.isLetterOrDigit(c) ? String.valueOf(c)
                        : "_0" + Integer.toHexString(0x10000 | c).substring(1));
            }
        }
        return symbol.toString();
    }
}

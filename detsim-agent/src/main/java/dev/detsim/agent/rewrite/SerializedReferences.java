package dev.detsim.agent.rewrite;

import java.util.LinkedHashMap;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The serializable method references of one class that are redirected to hooks. The first pass over the class collects them. The second
 * pass makes {@code $deserializeLambda$} restore their original names, which that method compares with constants.
 */
final class SerializedReferences {
    /** The slots of the operand stack that {@link #restore} needs. */
    static final int STACK = 7;
    private static final String LAMBDA = "Ljava/lang/invoke/SerializedLambda;";
    private static final String TEXT = "Ljava/lang/String;";
    private final Map<String, Handle> originals = new LinkedHashMap<>();

    static boolean isDeserializer(MethodContext method) {
        return method.isStatic() && method.signature().equals("$deserializeLambda$(" + LAMBDA + ")Ljava/lang/Object;");
    }

    /** Notes a call site of {@code LambdaMetafactory}, given its descriptor and its bootstrap arguments before and after rewriting. */
    void add(String descriptor, Object[] before, Object[] after) {
        Handle hook = (Handle) after[1];
        originals.putIfAbsent(String.join(" ", hook.getOwner(), hook.getName(),
                Type.getReturnType(descriptor).getInternalName(), ((Type) before[2]).getDescriptor()),
                (Handle) before[1]);
    }

    /** Emits the code that replaces the argument of {@code $deserializeLambda$}. */
    void restore(String owner, MethodVisitor out) {
        originals.forEach((reference, original) -> {
            out.visitVarInsn(Opcodes.ALOAD, 0);
            out.visitLdcInsn(Type.getObjectType(owner));
            out.visitLdcInsn(reference);
            out.visitLdcInsn(original.getTag());
            out.visitLdcInsn(original.getOwner());
            out.visitLdcInsn(original.getName());
            out.visitLdcInsn(original.getDesc());
            out.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/DetsimSerializedLambdas", "restore",
                    "(" + LAMBDA + "Ljava/lang/Class;" + TEXT + "I" + TEXT + TEXT + TEXT + ")" + LAMBDA, false);
            out.visitVarInsn(Opcodes.ASTORE, 0);
        });
    }
}

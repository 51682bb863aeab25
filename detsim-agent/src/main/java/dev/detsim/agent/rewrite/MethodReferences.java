package dev.detsim.agent.rewrite;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Turns method references such as {@code counter::get} into lambdas, {@code () -> counter.get()}, if the call is a scheduling point:
 * a reference to the JDK has no code of the application where that could stand. Those that can be serialized stay, as they are known
 * by the name of their method.
 */
public final class MethodReferences {
    private static final String FACTORY = "java/lang/invoke/LambdaMetafactory";
    /** The compiler puts the name of a method between the two. */
    private static final String NAME = "lambda$$";
    private final ClassNode type;
    private final Map<String, Origin> origins = new HashMap<>(); // never iterated
    private int count;

    /** The name of a method, and a line in it or 0. */
    public record Origin(String method, int line) {
    }

    /** Those of a class. */
    public MethodReferences(ClassNode type) {
        this.type = type;
    }

    /** Turns them; true if there are any. */
    public boolean rewrite() {
        for (MethodNode method : type.methods.toArray(MethodNode[]::new)) {
            rewrite(method);
        }
        return count > 0;
    }

    /** Returns where the reference is that a method stands for. Any other method is its own origin. */
    public Origin originOf(MethodNode method) {
        return origins.getOrDefault(method.name, new Origin(method.name, 0));
    }

    private void rewrite(MethodNode method) {
        int line = 0;
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof LineNumberNode number) {
                line = number.line;
            } else if (i instanceof InvokeDynamicInsnNode site && site.bsm.getOwner().equals(FACTORY)
                    && site.bsm.getName().equals("metafactory") && site.bsmArgs[1] instanceof Handle called
                    && called.getTag() != Opcodes.H_INVOKESPECIAL
                    && SharedCalls.PRODUCT.when(called.getOwner(), called.getName()) != SharedCalls.When.NEVER) {
                Handle lambda = lambda(called, Type.getArgumentTypes(site.desc));
                origins.put(lambda.getName(), new Origin(method.name, line));
                site.bsmArgs[1] = lambda;
            }
        }
    }

    /** A method that makes the call; an object that the reference holds comes with its own type, or the lambda does not link. */
    private Handle lambda(Handle called, Type[] held) {
        boolean isStatic = called.getTag() == Opcodes.H_INVOKESTATIC;
        Type object = held.length > 0 ? held[0] : Type.getObjectType(called.getOwner());
        String arguments = called.getDesc().substring(1);
        MethodNode method = new MethodNode(Opcodes.ASM9,
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, NAME + count++,
                isStatic ? called.getDesc() : "(" + object.getDescriptor() + arguments, null, null);
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            method.instructions.add(new VarInsnNode(parameter.getOpcode(Opcodes.ILOAD), method.maxLocals));
            method.maxLocals += parameter.getSize();
        }
        method.instructions
                .add(new MethodInsnNode(opcode(called), called.getOwner(), called.getName(), called.getDesc(),
                        called.isInterface()));
        method.instructions.add(new InsnNode(Type.getReturnType(method.desc).getOpcode(Opcodes.IRETURN)));
        type.methods.add(method);
        return new Handle(Opcodes.H_INVOKESTATIC, type.name, method.name, method.desc,
                (type.access & Opcodes.ACC_INTERFACE) != 0);
    }

    private static int opcode(Handle called) {
        return switch (called.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKEVIRTUAL;
        };
    }
}

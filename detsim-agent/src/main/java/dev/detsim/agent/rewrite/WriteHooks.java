package dev.detsim.agent.rewrite;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Has a class tell {@code DetsimWrites} of its writes to fields that somebody watches. It changes nothing that the class does, nor where others may run. */
public final class WriteHooks {
    private static final String HOOKS = "java/lang/DetsimWrites";
    private final ClassNode type;
    private final Fields fields;

    /** The fields that are watched. */
    public interface Fields {
        /** Whether some of them hold objects of the JDK that change. */
        boolean holdObjects();

        /** The name, with that of the class that declares it, of a field that an instruction means; null if nobody watches it. */
        @Nullable
        String watched(String owner, String name);
    }

    private WriteHooks(ClassNode type, Fields fields) {
        this.type = type;
        this.fields = fields;
    }

    /** The class with its hooks; null if it writes no such field. A method that would become too large gets none, and {@code gaps} is told. */
    public static byte @Nullable [] insert(byte[] classFile, Fields fields, Consumer<String> gaps) {
        return OptionalHooks.insert(classFile, (type, method) -> new WriteHooks(type, fields).insert(method), gaps);
    }

    private boolean insert(MethodNode method) {
        HookCode code = new HookCode(method);
        AbstractInsnNode[] instructions = method.instructions.toArray();
        int constructed = method.name.equals("<init>") ? Constructors.afterSuper(instructions) : 0;
        int line = 0;
        for (int i = 0; i < instructions.length; i++) {
            if (instructions[i] instanceof LineNumberNode number) {
                line = number.line;
            } else if (instructions[i] instanceof MethodInsnNode call && i >= constructed) {
                tell(code, call, place(method, line));
            } else if (instructions[i] instanceof FieldInsnNode field && isWrite(field)) {
                String name = fields.watched(field.owner, field.name);
                if (name != null && i >= constructed) {
                    tell(code, field, name, place(method, line));
                } else if (name != null) {
                    tellLater(code, instructions[constructed - 1], field, name, place(method, line));
                }
            }
        }
        return code.isChanged();
    }

    private static boolean isWrite(FieldInsnNode field) {
        return field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC;
    }

    private String place(MethodNode method, int line) {
        return new StackTraceElement(type.name.replace('/', '.'), method.name, type.sourceFile, line).toString();
    }

    private static void tell(HookCode code, FieldInsnNode write, String name, String place) {
        Type value = Type.getType(write.desc);
        code.before(write, code.store(value),
                new InsnNode(write.getOpcode() == Opcodes.PUTFIELD ? Opcodes.DUP : Opcodes.ACONST_NULL),
                code.load(value), new LdcInsnNode(name), new LdcInsnNode(place), hook(value));
        code.restore(write, value);
    }

    /** Behind a call that may have written a field, or changed a collection or an atomic object. */
    private void tell(HookCode code, MethodInsnNode call, String place) {
        boolean isFirst = call.owner.equals("java/util/Collections") && Changes.isOfArgument(call.name);
        boolean isOfObject = call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
        if (isOfObject && Changes.isByHandle(call.owner, call.name) && call.desc.startsWith("(L")) {
            code.afterUpdate(call, call.name.contains("ompareAndSet"),
                    hook("updated", "(ZLjava/lang/Object;Ljava/lang/Object;"), place);
        } else if (fields.holdObjects() && (isFirst || isOfObject && Changes.isOfHeldObject(call.owner, call.name))) {
            code.afterCall(call, isFirst, hook("called", "(Ljava/lang/Object;"), place);
        }
    }

    private static MethodInsnNode hook(String name, String arguments) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, arguments + "Ljava/lang/String;)V", false);
    }

    /** What is written before the superclass is constructed is told after that: until then nobody may be handed the object. */
    private static void tellLater(HookCode code, AbstractInsnNode constructed, FieldInsnNode write, String name,
            String place) {
        code.after(constructed, new VarInsnNode(Opcodes.ALOAD, 0), new VarInsnNode(Opcodes.ALOAD, 0),
                new FieldInsnNode(Opcodes.GETFIELD, write.owner, write.name, write.desc), new LdcInsnNode(name),
                new LdcInsnNode(place), hook(Type.getType(write.desc)));
    }

    /** The hook for what such a field gets. */
    private static MethodInsnNode hook(Type field) {
        Type value = switch (field.getSort()) {
            case Type.ARRAY, Type.OBJECT -> Type.getType(Object.class);
            case Type.BYTE, Type.SHORT -> Type.INT_TYPE;
            default -> field;
        };
        Type text = Type.getType(String.class);
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "wrote",
                Type.getMethodDescriptor(Type.VOID_TYPE, Type.getType(Object.class), value, text, text), false);
    }
}

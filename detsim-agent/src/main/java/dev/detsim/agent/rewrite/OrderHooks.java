package dev.detsim.agent.rewrite;

import java.util.List;
import java.util.function.ToIntFunction;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Tells {@code DetsimRaces} what orders the threads that run a method: monitors, volatile fields, atomic operations and fences. The JDK's own classes
 * for several threads consist of these, so that no rule is needed for any of them.
 */
final class OrderHooks {
    private static final String HOOKS = "java/lang/DetsimRaces";
    private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";
    private static final List<String> ORDERED = List.of("Volatile", "Acquire", "Release", "Opaque");
    private static final String BOTH = "sync";
    private static final String JDK_UNSAFE = "jdk/internal/misc/Unsafe";
    private final ClassNode type;
    private final MethodNode method;
    private final HookCode code;
    private final ToIntFunction<FieldInsnNode> modifiers;

    OrderHooks(ClassNode type, MethodNode method, HookCode code, ToIntFunction<FieldInsnNode> modifiers) {
        this.type = type;
        this.method = method;
        this.code = code;
        this.modifiers = modifiers;
    }

    static MethodInsnNode hook(String name) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, "(Ljava/lang/Object;)V", false);
    }

    /** Inserts the hooks for these instructions, which are those of the method, and for the method's own monitor. */
    void insert(AbstractInsnNode[] instructions) {
        int constructed = method.name.equals("<init>") ? Constructors.afterSuper(instructions) : 0;
        for (int i = 0; i < instructions.length; i++) {
            // An object cannot be passed to a hook before the constructor of its superclass has run.
            if (i >= constructed || instructions[i].getOpcode() != Opcodes.PUTFIELD) {
                insert(instructions[i]);
            }
        }
        if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
            insertMonitor(instructions);
        }
    }

    private void insertMonitor(AbstractInsnNode[] instructions) {
        for (AbstractInsnNode i : instructions) {
            if (i.getOpcode() >= Opcodes.IRETURN && i.getOpcode() <= Opcodes.RETURN) {
                code.before(i, monitor(), hook("unlock"));
            }
        }
        LabelNode begin = new LabelNode();
        LabelNode handler = new LabelNode();
        code.first(monitor(), hook("lock"), begin);
        method.instructions.add(handler);
        if ((type.version & 0xffff) >= Opcodes.V1_6) {
            Object[] locals = isStatic() ? new Object[0] : new Object[] {type.name};
            method.instructions.add(
                    new FrameNode(Opcodes.F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"}));
        }
        code.after(method.instructions.getLast(), monitor(), hook("unlock"), new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(begin, handler, handler, null));
    }

    private boolean isStatic() {
        return (method.access & Opcodes.ACC_STATIC) != 0;
    }

    private AbstractInsnNode monitor() {
        return isStatic() ? literal(type.name) : new VarInsnNode(Opcodes.ALOAD, 0);
    }

    private static AbstractInsnNode literal(String className) {
        return new LdcInsnNode(Type.getObjectType(className));
    }

    /** A {@code PrintStream} has hooks of its own, because printing to standard output must not hide races. */
    private MethodInsnNode monitorHook(String name) {
        return hook(type.name.equals("java/io/PrintStream") ? name + "Stream" : name);
    }

    private void insert(AbstractInsnNode i) {
        if (i instanceof FieldInsnNode field) {
            insert(field);
        } else if (i instanceof MethodInsnNode call) {
            insert(call);
        } else if (i.getOpcode() == Opcodes.MONITORENTER) {
            code.afterEntry(i, monitorHook("lock"));
        } else if (i.getOpcode() == Opcodes.MONITOREXIT) {
            code.onTop(i, monitorHook("unlock"));
        }
    }

    private void insert(FieldInsnNode field) {
        boolean isVolatile = (modifiers.applyAsInt(field) & Opcodes.ACC_VOLATILE) != 0;
        if (isVolatile && field.getOpcode() == Opcodes.GETFIELD) {
            code.onTop(field, hook("acquire"));
        } else if (isVolatile && field.getOpcode() == Opcodes.PUTFIELD) {
            code.underValue(field, hook("release"));
        } else if (isVolatile) {
            // The class is also the object that Unsafe and a VarHandle use for its static fields.
            code.before(field, literal(field.owner),
                    hook(field.getOpcode() == Opcodes.GETSTATIC ? "acquire" : "release"));
        }
    }

    private void insert(MethodInsnNode call) {
        if (isFence(call)) {
            code.before(call, new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "fence", "()V", false));
        } else if (call.getOpcode() != Opcodes.INVOKESTATIC && isAtomic(call)) {
            // Plain accesses of a VarHandle may belong to an algorithm that orders them otherwise.
            String kind = kind(call).isEmpty() ? BOTH : kind(call);
            code.underArguments(call, holdsObject(call), hook(call.owner.equals(JDK_UNSAFE) ? kind + "Base" : kind));
        }
    }

    private static boolean isFence(MethodInsnNode call) {
        return call.owner.equals(VAR_HANDLE) && (call.name.equals("acquireFence") || call.name.equals("fullFence"))
                || call.owner.endsWith("/misc/Unsafe")
                        && (call.name.equals("loadFence") || call.name.equals("fullFence"));
    }

    /** {@code sun.misc.Unsafe} has other names, and libraries use its plain accesses, too, in what is made for several threads. */
    private static boolean isAtomic(MethodInsnNode call) {
        return switch (call.owner) {
            case VAR_HANDLE -> !call.name.endsWith("Fence") && !call.desc.startsWith("()");
            case JDK_UNSAFE -> holdsObject(call) && !kind(call).isEmpty();
            case "sun/misc/Unsafe" -> call.desc.startsWith("(Ljava/lang/Object;J");
            default -> false;
        };
    }

    private static boolean holdsObject(MethodInsnNode call) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        return arguments.length > 0 && arguments[0].getSort() >= Type.ARRAY;
    }

    /** The hook for an operation, by its name. */
    private static String kind(MethodInsnNode call) {
        boolean isOrdered = ORDERED.stream().anyMatch(call.name::endsWith);
        if (call.name.contains("ompareAnd") || call.name.startsWith("getAnd") || call.owner.equals("sun/misc/Unsafe")) {
            return BOTH;
        }
        return isOrdered ? call.name.startsWith("get") ? "acquire" : "release" : "";
    }
}

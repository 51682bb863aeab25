package dev.detsim.agent.rewrite;

import java.util.List;
import java.util.function.Function;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Tells {@code DetsimRaces} what orders the threads that run a method: monitors, volatile fields, atomic operations and fences. The JDK's own classes
 * for several threads consist of these, so that no rule is needed for any of them.
 */
final class OrderHooks {
    private static final String HOOKS = "java/lang/DetsimRaces";
    private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";
    private static final List<String> ORDERED = List.of("Volatile", "Acquire", "Release", "Opaque");
    private static final String FIELD = "(Ljava/lang/Object;Ljava/lang/String;I)V";
    private static final String AT_OFFSET = "(Ljava/lang/Object;J";
    private static final String BOTH = "sync";
    private static final String JDK_UNSAFE = "jdk/internal/misc/Unsafe";
    private final ClassNode type;
    private final MethodNode method;
    private final HookCode code;
    private final Function<FieldInsnNode, DeclaredField> fields;

    OrderHooks(ClassNode type, MethodNode method, HookCode code, Function<FieldInsnNode, DeclaredField> fields) {
        this.type = type;
        this.method = method;
        this.code = code;
        this.fields = fields;
    }

    static MethodInsnNode hook(String name) {
        return hook(name, "(Ljava/lang/Object;)V");
    }

    private static MethodInsnNode hook(String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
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
            code.wrap(type, new AbstractInsnNode[] {monitor(), hook("lock")},
                    () -> new AbstractInsnNode[] {monitor(), hook("unlock")});
        }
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
        DeclaredField declared = fields.apply(field);
        if ((declared.access() & Opcodes.ACC_VOLATILE) == 0) {
            return;
        }
        String name = (field.owner.endsWith(DetsimClasses.HOLDER) ? field.owner : declared.owner()).replace('/', '.')
                + '.' + field.name;
        if (field.getOpcode() == Opcodes.GETFIELD) {
            code.onTop(field, hook("acquireField", FIELD), name, name.hashCode());
        } else if (field.getOpcode() == Opcodes.PUTFIELD) {
            code.underValue(field, hook("releaseField", FIELD), name, name.hashCode());
        } else {
            // The class is also the object that Unsafe and a VarHandle use for its static fields.
            code.before(field, literal(field.owner),
                    hook(field.getOpcode() == Opcodes.GETSTATIC ? "acquire" : "release"));
        }
    }

    private void insert(MethodInsnNode call) {
        if (isFence(call)) {
            code.before(call, hook("fence", "()V"));
        } else if (call.getOpcode() != Opcodes.INVOKESTATIC && isAtomic(call)) {
            if (call.owner.equals(VAR_HANDLE)) {
                code.underArguments(call, holdsObject(call), hook(BOTH));
            } else {
                code.withStoredArguments(call, true,
                        () -> code.before(call, code.argument(call, 1), hook(kind(call) + "At", AT_OFFSET + ")V")));
            }
        }
    }

    private static boolean isFence(MethodInsnNode call) {
        return call.owner.equals(VAR_HANDLE) && (call.name.equals("acquireFence") || call.name.equals("fullFence"))
                || call.owner.endsWith("/misc/Unsafe")
                        && (call.name.equals("loadFence") || call.name.equals("fullFence"));
    }

    /**
     * {@code sun.misc.Unsafe} has other names, and libraries use its plain accesses, too, in what is made for several threads. So they do with a
     * {@code VarHandle}, whose other accesses reach the JDK's {@code Unsafe}.
     */
    private static boolean isAtomic(MethodInsnNode call) {
        return switch (call.owner) {
            case VAR_HANDLE -> kind(call).isEmpty() && !call.name.endsWith("Fence") && !call.desc.startsWith("()");
            case JDK_UNSAFE -> call.desc.startsWith(AT_OFFSET) && !kind(call).isEmpty();
            case "sun/misc/Unsafe" -> call.desc.startsWith(AT_OFFSET);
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

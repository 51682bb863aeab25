package dev.detsim.agent.rewrite;

import java.util.Set;
import java.util.function.Function;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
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
    /** Its nodes are published by atomic operations, and read as plain fields after a fence. */
    private static final String SKIP_LIST = "java/util/concurrent/ConcurrentSkipListMap";
    private static final Set<String> LINKS = Set.of("head", "next", "val", "right");
    private static final Set<String> ACQUIRE_FENCES = Set.of("acquireFence", "loadLoadFence", "loadFence", "fullFence");
    private static final String FIELD = "(Ljava/lang/Object;Ljava/lang/String;I)V";
    private static final String AT_OFFSET = "(Ljava/lang/Object;J";

    private static final String JDK_UNSAFE = "jdk/internal/misc/Unsafe";
    private final ClassNode type;
    private final MethodNode method;
    private final HookCode code;
    private final RaceHooks.Watched watched;
    private final Function<FieldInsnNode, DeclaredField> fields;

    OrderHooks(ClassNode type, MethodNode method, HookCode code, Function<FieldInsnNode, DeclaredField> fields,
            RaceHooks.Watched watched) {
        this.watched = watched;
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
            code.atExit(i, monitorHook("unlock"));
        }
    }

    private void insert(FieldInsnNode field) {
        DeclaredField declared = fields.apply(field);
        boolean followsLink =
                field.getOpcode() == Opcodes.GETFIELD && field.owner.startsWith(SKIP_LIST)
                        && LINKS.contains(field.name);
        if ((declared.access() & Opcodes.ACC_VOLATILE) == 0 && !followsLink) {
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
        boolean isOfHandle = call.owner.equals(VAR_HANDLE);
        if (call.name.endsWith("Fence") && (isOfHandle || call.owner.endsWith("/misc/Unsafe"))) {
            insertFence(call);
        } else if (call.owner.equals(JDK_UNSAFE) && call.desc.startsWith(AT_OFFSET) && !kind(call).isEmpty()) {
            insertAt(call, kind(call));
        } else if (watched != RaceHooks.Watched.JDK && call.name.equals("unpark")
                && call.owner.equals("java/util/concurrent/locks/LockSupport")) {
            code.before(call, new InsnNode(Opcodes.ICONST_1), hook("unparks", "(Z)V"));
            code.after(call, new InsnNode(Opcodes.ICONST_0), hook("unparks", "(Z)V"));
        } else if (watched != RaceHooks.Watched.JDK && watched != RaceHooks.Watched.ALL) {
            insertInLibrary(call);
        }
    }

    private void insertAt(MethodInsnNode call, String kind) {
        code.withStoredArguments(call, true,
                () -> code.before(call, code.argument(call, 1), hook(kind + "At", AT_OFFSET + ")V")));
    }

    private void insertFence(MethodInsnNode call) {
        boolean acquires = ACQUIRE_FENCES.contains(call.name);
        if (watched != RaceHooks.Watched.JDK && (!acquires || call.name.equals("fullFence"))) {
            code.before(call, hook("releaseFence", "()V"));
        }
        if (acquires && !type.name.equals("sun/misc/Unsafe")) {
            code.before(call, hook(watched == RaceHooks.Watched.JDK ? "fenceOfJdk" : "fence", "()V"));
        }
    }

    /**
     * A concurrent library keeps its own contract with plain reads of what it has released, because processors order dependent loads. All other
     * accesses through a handle or {@code sun.misc.Unsafe} reach the JDK's {@code Unsafe}.
     */
    private void insertInLibrary(MethodInsnNode call) {
        if (call.owner.equals(VAR_HANDLE) && (call.name.equals("get") || call.name.equals("getOpaque"))
                && holdsObject(call)) {
            code.underArguments(call, true, hook("acquire"));
        } else if (call.owner.equals("sun/misc/Unsafe") && call.name.equals("getObject")) {
            insertAt(call, "acquire");
        }
    }

    private static boolean holdsObject(MethodInsnNode call) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        return arguments.length > 0 && arguments[0].getSort() >= Type.ARRAY;
    }

    /** Returns the hook for an operation of {@code Unsafe}, by its name; empty for a plain one, and for an opaque read. */
    private static String kind(MethodInsnNode call) {
        if (call.name.endsWith("Acquire")) {
            return "acquire";
        } else if (call.name.endsWith("Release")) {
            return "release";
        } else if (call.name.endsWith("Volatile")) {
            return call.name.startsWith("get") ? "acquire" : "release";
        } else if (call.name.endsWith("Opaque") || call.name.endsWith("Plain")) {
            return call.name.startsWith("get") ? "" : "opaque";
        }
        return call.name.contains("ompareAnd") || call.name.startsWith("getAnd") ? "sync" : "";
    }
}

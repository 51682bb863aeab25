package dev.detsim.agent.rewrite;

import java.util.function.Function;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Tells {@code DetsimRaceAccesses} of the accesses of a method to fields and elements of arrays, and {@code DetsimCalleeAccesses} of its calls. */
final class MemoryHooks {
    private static final String HOOKS = "java/lang/DetsimRaceAccesses";
    private static final String CACHES = "java/lang/DetsimCaches";
    private static final String STALE_READS = "java/lang/DetsimStaleReads";
    private static final String FIELD = "(Ljava/lang/Object;ILjava/lang/String;Ljava/lang/String;)V";
    private static final String TYPED_FIELD = "(Ljava/lang/Object;ILjava/lang/String;Ljava/lang/String;I)V";
    private static final String CALL = "(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Object;";
    private static final String ELEMENT = "(Ljava/lang/Object;ILjava/lang/String;)V";
    /** The signatures whose types are all primitive or immutable. */
    private static final Pattern OF_VALUES = Pattern.compile(
            "([()VZBCSIJFD]|Ljava/lang/(String|Class|Boolean|Byte|Character|Short|Integer|Long|Float|Double|Math);)*");

    private final HookCode code;
    private final Function<FieldInsnNode, DeclaredField> fields;
    private final LazyWrites lazy;

    MemoryHooks(ClassNode type, MethodNode method, HookCode code, Function<FieldInsnNode, DeclaredField> fields) {
        this.code = code;
        this.fields = fields;
        lazy = new LazyWrites(type, method);
    }

    private static MethodInsnNode hook(String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }

    void insert(AbstractInsnNode i, String place) {
        int opcode = i.getOpcode();
        if (i instanceof FieldInsnNode field) {
            insert(field, place);
        } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
            element(i, "readElement", place);
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            Type value = stored(opcode);
            code.before(i, code.store(value));
            element(i, "writeElement", place);
            code.restore(i, value);
        }
    }

    private void element(AbstractInsnNode i, String hook, String place) {
        code.before(i, new InsnNode(Opcodes.DUP2), new LdcInsnNode(place), hook(hook, ELEMENT));
    }

    static Type stored(int opcode) {
        return switch (opcode) {
            case Opcodes.LASTORE -> Type.LONG_TYPE;
            case Opcodes.FASTORE -> Type.FLOAT_TYPE;
            case Opcodes.DASTORE -> Type.DOUBLE_TYPE;
            case Opcodes.AASTORE -> Type.getType(Object.class);
            default -> Type.INT_TYPE;
        };
    }

    /** Inserts the hooks for an instruction of a constructor, whose writes matter only to stale reads. */
    void insertInConstructor(AbstractInsnNode i, String place) {
        if (i instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTFIELD && isPlain(field)) {
            code.underValue(field, hook("initialize", TYPED_FIELD), fields.apply(field).key(), name(field), place,
                    type(field));
        }
    }

    private boolean isPlain(FieldInsnNode field) {
        return fields.apply(field).isPlain();
    }

    private static String name(FieldInsnNode field) {
        return field.owner.replace('/', '.').replace(DetsimClasses.HOLDER, "") + "." + field.name;
    }

    private void insert(FieldInsnNode field, String place) {
        boolean isPlain = isPlain(field);
        String name = name(field);
        int key = fields.apply(field).key();
        if (isPlain && field.getOpcode() == Opcodes.GETFIELD) {
            insertRead(field, key, place);
        } else if (isPlain && field.getOpcode() == Opcodes.PUTFIELD) {
            if (lazy.contains(field)) {
                boolean isNumber = Type.getType(field.desc).getSort() < Type.ARRAY;
                code.withValue(field, hook("cache", "(Ljava/lang/Object;" + (isNumber ? "J" : "Ljava/lang/Object;")
                        + TYPED_FIELD.substring(TYPED_FIELD.indexOf(';') + 1)), key, name, place, type(field));
            } else {
                code.underValue(field, hook("write", TYPED_FIELD), key, name, place, type(field));
            }
        }
    }

    /** The value stays on the stack, so that the message of a {@code NullPointerException} still names the field. */
    private void insertRead(FieldInsnNode read, int key, String place) {
        if (Type.getType(read.desc).getSort() >= Type.ARRAY) {
            code.after(read, new InsnNode(Opcodes.DUP),
                    new MethodInsnNode(Opcodes.INVOKESTATIC, STALE_READS, "seen", "(Ljava/lang/Object;)V"));
        } else {
            code.after(read, new MethodInsnNode(Opcodes.INVOKESTATIC, STALE_READS, "seen", "()V"));
        }
        if (lazy.mayRecompute(read)) {
            code.onTop(read, new MethodInsnNode(Opcodes.INVOKESTATIC, CACHES, "read", TYPED_FIELD), key, name(read),
                    place, type(read));
            code.after(read, new MethodInsnNode(Opcodes.INVOKESTATIC, CACHES, "seen", "()V"));
        } else {
            code.onTop(read, hook("read", FIELD), key, name(read), place);
        }
    }

    /** Returns the type with which the hooks may access a field that they find by its name, or 0 if they must not. */
    private int type(FieldInsnNode field) {
        return fields.apply(field).isOverloaded() ? 0 : field.desc.charAt(0);
    }

    /** Makes the accesses of the called code count under this line. */
    static void insertCall(HookCode code, MethodInsnNode call, String place, boolean isInConstructor) {
        if (call.owner.equals("java/util/concurrent/locks/StampedLock") && call.name.equals("validate")
                && call.getNext().getOpcode() == Opcodes.POP) {
            code.before(call,
                    new MethodInsnNode(Opcodes.INVOKESTATIC, "java/lang/DetsimOptimisticRead", "discard", "()V"));
        }
        if (mayAccessSharedMemory(call.owner, call.name, call.desc)) {
            code.around(call,
                    CalleeHooks.hook(isInConstructor || call.name.equals("<init>") ? "construct" : "call", CALL),
                    place, CalleeHooks.hook("returned", "(Ljava/lang/Object;)V"));
            CalleeHooks.insertBulk(code, call, false);
        }
    }

    /** Returns false for detsim's own hooks, and for methods of the JDK that take and return only values. */
    static boolean mayAccessSharedMemory(String owner, String name, String descriptor) {
        return !owner.startsWith("java/lang/Detsim") && !descriptor.endsWith(DetsimClasses.HOLDER + ";")
                && !(owner.equals("java/lang/Object") && name.equals("<init>"))
                && !OF_VALUES.matcher('L' + owner + ';' + descriptor).matches();
    }
}

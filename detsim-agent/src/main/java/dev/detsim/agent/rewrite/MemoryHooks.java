package dev.detsim.agent.rewrite;

import java.util.Set;
import java.util.function.ToIntFunction;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Tells {@code DetsimRaceAccesses} of the accesses of a method to plain memory: fields, elements of arrays, and objects that are made for one thread. */
final class MemoryHooks {
    private static final String HOOKS = "java/lang/DetsimRaceAccesses";
    private static final String FIELD = "(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/String;)V";
    private static final String CALL = "(Ljava/lang/Object;Ljava/lang/String;)V";
    private static final String ELEMENT = "(Ljava/lang/Object;ILjava/lang/String;)V";
    /** Of these, and of what is a collection or a map. */
    private static final Set<String> FORMATS = Set.of("java/text/Format", "java/text/DateFormat",
            "java/text/SimpleDateFormat", "java/text/NumberFormat", "java/text/DecimalFormat", "java/util/Calendar",
            "java/util/GregorianCalendar");
    /** They stand for a collection that was asked for them. */
    private static final Set<String> NO_OWNERS =
            Set.of("java/util/Iterator", "java/util/ListIterator", "java/util/Map$Entry");
    private final HookCode code;
    private final ToIntFunction<FieldInsnNode> modifiers;
    private final LazyWrites lazy;
    private final StaleReads stale;
    private final ElementHooks elements;

    MemoryHooks(MethodNode method, HookCode code, ToIntFunction<FieldInsnNode> modifiers) {
        this.code = code;
        this.modifiers = modifiers;
        lazy = new LazyWrites(method);
        stale = new StaleReads(code);
        elements = new ElementHooks(method, code);
    }

    private static MethodInsnNode hook(String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }

    void insert(AbstractInsnNode i, String place) {
        int opcode = i.getOpcode();
        if (i instanceof FieldInsnNode field) {
            insert(field, place);
        } else if (i instanceof MethodInsnNode call) {
            insert(call, place);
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

    private static Type stored(int opcode) {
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
            stale.beforeWrite(field);
            code.underValue(field, hook("initialize", FIELD), name(field), place);
        }
    }

    private boolean isPlain(FieldInsnNode field) {
        return (modifiers.applyAsInt(field) & (Opcodes.ACC_VOLATILE | Opcodes.ACC_FINAL)) == 0
                && !field.name.startsWith("this$") && !field.name.startsWith("val$");
    }

    private static String name(FieldInsnNode field) {
        return field.owner.replace('/', '.').replace(DetsimClasses.HOLDER, "") + "." + field.name;
    }

    private void insert(FieldInsnNode field, String place) {
        boolean isPlain = isPlain(field);
        String name = name(field);
        if (isPlain && field.getOpcode() == Opcodes.GETFIELD) {
            code.onTop(field, hook("read", FIELD), name, place);
            stale.afterRead(field);
        } else if (isPlain && field.getOpcode() == Opcodes.PUTFIELD) {
            stale.beforeWrite(field);
            if (lazy.contains(field)) {
                boolean isNumber = Type.getType(field.desc).getSort() < Type.ARRAY;
                code.withValue(field, hook("cache", "(Ljava/lang/Object;" + (isNumber ? "J" : "Ljava/lang/Object;")
                        + FIELD.substring(FIELD.indexOf(';') + 1)), name, place);
            } else {
                code.underValue(field, hook("write", FIELD), name, place);
            }
        }
    }

    private void insert(MethodInsnNode call, String place) {
        if (call.owner.equals("java/util/Collections") && Changes.isOfArgument(call.name)) {
            if (!elements.insert(call, place)) {
                code.underArguments(call, true, hook("change", CALL), place);
            }
        } else if (call.getOpcode() != Opcodes.INVOKESTATIC && call.getOpcode() != Opcodes.INVOKESPECIAL
                && isForOneThread(call) && !elements.insert(call, place)) {
            code.underArguments(call, false, hook(Changes.isOne(call.name) ? "change" : "look", CALL), place);
        }
    }

    private static boolean isForOneThread(MethodInsnNode call) {
        SharedCalls.When when = SharedCalls.PRODUCT.when(call.owner, call.name);
        return !NO_OWNERS.contains(call.owner) && when == SharedCalls.When.SHARED || when == SharedCalls.When.MEMORY
                || FORMATS.contains(call.owner);
    }
}

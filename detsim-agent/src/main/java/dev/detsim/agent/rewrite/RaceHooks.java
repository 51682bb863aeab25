package dev.detsim.agent.rewrite;

import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Has a method tell what the search for data races needs to know: what orders threads, and perhaps its accesses to plain memory. */
public final class RaceHooks {
    /** The property, given when a JVM starts, that has its classes tell. They are slower then, so that most JVMs do without. */
    public static final String PROPERTY = "dev.detsim.seesRaces";
    /** Whether the classes of this JVM tell. */
    public static final boolean ON = Boolean.getBoolean(PROPERTY);
    private final ClassNode type;
    private final MethodNode method;
    private final HookCode code;
    private final OrderHooks order;
    private final MemoryHooks memory;
    private final boolean looksAtMemory;
    private final boolean constructs;
    private final Predicate<AbstractInsnNode> isProbe;
    private String place;

    /**
     * The hooks of a method; {@code modifiers} tells those of the field that an instruction means, 0 if it is unknown, and {@code isProbe} what
     * was put there to measure coverage.
     */
    public RaceHooks(ClassNode type, MethodNode method, AccessLevel level, ToIntFunction<FieldInsnNode> modifiers,
            Predicate<AbstractInsnNode> isProbe) {
        this.type = type;
        this.method = method;
        this.isProbe = isProbe;
        looksAtMemory = new PlainMemory(method, level, isProbe).hasPoints();
        code = new HookCode(method);
        ToIntFunction<FieldInsnNode> resolved = field -> withInherited(field, modifiers.applyAsInt(field));
        order = new OrderHooks(type, method, code, resolved);
        memory = new MemoryHooks(method, code, resolved);
        constructs = method.name.equals("<init>");
        place = type.name.replace('/', '.') + '.' + method.name;
    }

    /** The modifiers of a field that is inherited from the JDK, such as the volatile {@code FilterInputStream.in}, are unknown to the caller. */
    private int withInherited(FieldInsnNode field, int modifiers) {
        boolean isOwn = field.owner.equals(type.name);
        if (modifiers != 0 || field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC
                || field.owner.endsWith(DetsimClasses.HOLDER)
                || isOwn && type.fields.stream().anyMatch(f -> f.name.equals(field.name))) {
            return modifiers;
        }
        return JdkRaceHooks.volatileFields(isOwn ? type.superName : field.owner).contains(field.name)
                ? Opcodes.ACC_VOLATILE : 0;
    }

    /** Inserts them; true if there are any. */
    public boolean insert() {
        AbstractInsnNode[] instructions = method.instructions.toArray();
        for (AbstractInsnNode i : instructions) {
            afterInitialisation(i);
        }
        order.insert(instructions);
        for (int i = constructs ? Constructors.afterSuper(instructions) : 0; i < instructions.length; i++) {
            if (instructions[i] instanceof LineNumberNode line) {
                place = "%s.%s(%s:%d)".formatted(type.name.replace('/', '.'), method.name, type.sourceFile, line.line);
            }
            insert(instructions[i]);
        }
        return code.isChanged();
    }

    private void insert(AbstractInsnNode i) {
        boolean isStatic = i instanceof FieldInsnNode field && field.owner.endsWith(DetsimClasses.HOLDER);
        // What a constructor writes is seen by others through a reference, for which they race if at all; final fields need no order.
        if (!looksAtMemory || isProbe.test(i)) {
            return;
        }
        if (constructs && !isStatic) {
            memory.insertInConstructor(i, place);
        } else if (!isStatic || !method.name.equals("$clinit")) {
            memory.insert(i, place);
        }
    }

    /** Every use that initialises a class asks for its holder, and happens after the initialiser (JLS 12.4.2). */
    private void afterInitialisation(AbstractInsnNode i) {
        if (i instanceof MethodInsnNode call && call.getOpcode() == Opcodes.INVOKESTATIC
                && call.desc.endsWith(DetsimClasses.HOLDER + ";")) {
            code.after(call, new InsnNode(Opcodes.DUP), OrderHooks.hook("holder"));
        }
    }
}

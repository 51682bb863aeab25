package dev.detsim.agent.rewrite;

import java.util.function.Function;
import java.util.function.Predicate;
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
    private final Watched watched;
    private final Function<FieldInsnNode, DeclaredField> declarations;
    private final Predicate<AbstractInsnNode> isProbe;
    private final boolean constructs;

    /** Which accesses of a method to plain memory the detector sees. */
    public enum Watched {
        /** None. */
        NOTHING,
        /** None, but it notices stored references. For a library class that synchronizes, and so may have races on purpose. */
        PUBLICATIONS,
        /** Also those to numeric fields and elements. For other library classes, in which references and flags are often caches. */
        NUMBERS,
        /** All but those to static fields and caches, under the line of the checked code that has called it. */
        JDK,
        /** All, under its own lines. This is checked code. */
        ALL
    }

    /**
     * The hooks of a method; {@code declarations} finds the field that an instruction means, and {@code isProbe} tells what was put there to
     * measure coverage.
     */
    public RaceHooks(ClassNode type, MethodNode method, Watched watched,
            Function<FieldInsnNode, DeclaredField> declarations, Predicate<AbstractInsnNode> isProbe) {
        this.type = type;
        this.method = method;
        this.watched = watched;
        this.declarations = declarations;
        this.isProbe = isProbe;
        code = new HookCode(method);
        constructs = method.name.equals("<init>");
    }

    /** A field that is inherited from the JDK, such as the volatile {@code FilterInputStream.in}, is unknown to the caller. */
    private DeclaredField withInherited(FieldInsnNode field) {
        DeclaredField declared = declarations.apply(field);
        boolean isOwn = field.owner.equals(type.name);
        if (declared.access() != 0 || field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC
                || field.owner.endsWith(DetsimClasses.HOLDER)
                || isOwn && type.fields.stream().anyMatch(f -> f.name.equals(field.name))) {
            return declared;
        }
        return JdkFields.find(isOwn ? type.superName : field.owner, field.name).orElse(declared);
    }

    /** Inserts them; true if there are any. Its accesses appear under the origin, until it has a line number. */
    public boolean insert(MethodReferences.Origin origin) {
        AbstractInsnNode[] instructions = method.instructions.toArray();
        MemoryHooks memory = watched == Watched.ALL ? new MemoryHooks(type, method, code, this::withInherited) : null;
        CalleeHooks callee = watched == Watched.ALL || watched == Watched.NOTHING ? null
                : new CalleeHooks(method, code, watched, this::withInherited);
        for (AbstractInsnNode i : instructions) {
            afterInitialisation(i);
            beforeCurrentThread(code, i);
        }
        new OrderHooks(type, method, code, this::withInherited, watched).insert(instructions);
        int constructed = constructs ? Constructors.afterSuper(instructions) : 0;
        String place = place(origin.method(), origin.line());
        for (int i = 0; i < instructions.length; i++) {
            if (instructions[i] instanceof LineNumberNode line) {
                place = memory == null ? place : place(origin.method(), line.line);
            } else if (memory != null && !isProbe.test(instructions[i])) {
                insert(memory, instructions[i], place, i >= constructed);
            } else if (callee != null && i >= constructed && !isProbe.test(instructions[i])) {
                callee.insert(instructions[i]);
            }
        }
        if (callee != null) {
            callee.finish(type);
        }
        LogCalls.insert(type, method, code);
        return code.isChanged();
    }

    /** Inserts the hook for a call that lets a task see which thread runs it. */
    static void beforeCurrentThread(HookCode code, AbstractInsnNode i) {
        if (i instanceof MethodInsnNode call && call.name.equals("currentThread")) {
            code.before(call,
                    new MethodInsnNode(Opcodes.INVOKESTATIC, "java/lang/DetsimRaceTasks", "useThread", "()V"));
        }
    }

    private String place(String name, int line) {
        return type.name.replace('/', '.') + '.' + name + '(' + type.sourceFile + ':' + line + ')';
    }

    private void insert(MemoryHooks memory, AbstractInsnNode i, String place, boolean hasObject) {
        boolean isStatic = i instanceof FieldInsnNode field && field.owner.endsWith(DetsimClasses.HOLDER);
        // What a constructor writes is seen by others through a reference, for which they race if at all; final fields need no order.
        if (i instanceof MethodInsnNode call) {
            MemoryHooks.insertCall(code, call, place, constructs);
        } else if (hasObject && constructs && !isStatic) {
            memory.insertInConstructor(i, place);
        } else if (hasObject && (!isStatic || !method.name.equals("$clinit"))) {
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

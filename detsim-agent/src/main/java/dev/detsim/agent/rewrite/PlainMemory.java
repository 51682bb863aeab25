package dev.detsim.agent.rewrite;

import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Which instructions of a method access plain memory, and the hook that is called before them. */
final class PlainMemory {
    private final AccessLevel level;
    private final boolean constructs;
    private final Predicate<AbstractInsnNode> isProbe;

    /** That of a method; {@code isProbe} tells what was put there to measure coverage, which is nobody's access. */
    PlainMemory(MethodNode method, AccessLevel level, Predicate<AbstractInsnNode> isProbe) {
        this.level = level;
        this.isProbe = isProbe;
        constructs = method.name.equals("<init>");
    }

    /** Whether accesses to it have points at all. */
    boolean hasPoints() {
        return isLookedAtSometimes() || isLookedAtAlways();
    }

    private boolean isLookedAtSometimes() {
        return level == AccessLevel.OWN || level == AccessLevel.LIBRARY;
    }

    /** Whether they have them in all worlds. */
    boolean isLookedAtAlways() {
        return level == AccessLevel.MEMORY;
    }

    /** The hook before an access. */
    String access() {
        return isLookedAtSometimes() ? "plain" : "access";
    }

    /** The hook before a call on an object that may be a plain one, or made for several threads; it takes the object. */
    String call() {
        return isLookedAtSometimes() ? "ownCall" : "call";
    }

    /** Whether an instruction accesses a field, with these modifiers, that can change: a final one does once, when others may see the object. */
    boolean has(FieldInsnNode field, int modifiers) {
        boolean canChange = (modifiers & Opcodes.ACC_FINAL) == 0 || field.getOpcode() == Opcodes.PUTFIELD;
        return hasPoints() && canChange && (isLookedAtAlways() || !fillsNewObject(field));
    }

    /**
     * Whether it is {@code this.x = x} in a constructor, as in all records. Others see the object later; if it was handed to a thread before,
     * the start of that thread has a point.
     */
    private boolean fillsNewObject(FieldInsnNode field) {
        AbstractInsnNode value = field.getPrevious();
        return constructs && field.getOpcode() == Opcodes.PUTFIELD && value instanceof VarInsnNode
                && value.getPrevious() instanceof VarInsnNode target && target.getOpcode() == Opcodes.ALOAD
                && target.var == 0;
    }

    /** Whether it accesses an element of an array. */
    boolean hasElement(AbstractInsnNode i) {
        int opcode = i.getOpcode();
        boolean isElement = opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD
                || opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
        return isElement && hasPoints() && level != AccessLevel.LIBRARY && !isProbe.test(i);
    }
}

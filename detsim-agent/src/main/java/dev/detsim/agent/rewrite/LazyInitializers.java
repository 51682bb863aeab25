package dev.detsim.agent.rewrite;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Recognizes methods that only fill a cache, such as {@code HashMap.keySet}. All their writes to fields are in a branch that runs if a field is
 * unset, and that sets this field. None of them updates another field that the method has read. Unset means null, 0, false or -1.
 */
final class LazyInitializers {
    private static final Set<Integer> ON_THE_WAY = Set.of(Opcodes.DUP, Opcodes.ISTORE, Opcodes.ILOAD, Opcodes.ASTORE,
            Opcodes.ALOAD, Opcodes.LSTORE, Opcodes.LLOAD, Opcodes.LCONST_0, Opcodes.LCMP, Opcodes.CHECKCAST);

    private LazyInitializers() {
    }

    static boolean includes(MethodNode method) {
        Set<AbstractInsnNode> lazy = new HashSet<>(); // never iterated
        Set<String> tested = new HashSet<>(); // never iterated
        Set<String> used = new HashSet<>(); // never iterated
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
                (addBranch(field, lazy) ? tested : used).add(field.name);
            } else if (i instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTFIELD
                    && (!lazy.contains(field) || (used.contains(field.name) && !tested.contains(field.name)))) {
                return false;
            }
        }
        return !lazy.isEmpty();
    }

    /** Adds the writes of the branch for an unset field, if one of them sets the field. Returns whether it does. */
    private static boolean addBranch(FieldInsnNode read, Set<AbstractInsnNode> lazy) {
        AbstractInsnNode test = read.getNext();
        while (test != null && (test.getOpcode() < 0 || ON_THE_WAY.contains(test.getOpcode()))) {
            test = test.getNext();
        }
        boolean isMinusOne = test != null && test.getOpcode() == Opcodes.ICONST_M1;
        if (!((isMinusOne && test != null ? test.getNext() : test) instanceof JumpInsnNode jump)) {
            return false;
        }
        int opcode = jump.getOpcode();
        if (opcode == Opcodes.IFNONNULL || opcode == Opcodes.IFNE || (isMinusOne && opcode == Opcodes.IF_ICMPNE)) {
            return addWrites(read, jump, jump.label, lazy);
        }
        return (opcode == Opcodes.IFNULL || opcode == Opcodes.IFEQ || (isMinusOne && opcode == Opcodes.IF_ICMPEQ))
                && isOnlyJumpedTo(jump.label) && addWrites(read, jump.label, null, lazy);
    }

    private static boolean isOnlyJumpedTo(AbstractInsnNode label) {
        AbstractInsnNode previous = label.getPrevious();
        while (previous != null && previous.getOpcode() < 0) {
            previous = previous.getPrevious();
        }
        int opcode = previous == null ? Opcodes.NOP : previous.getOpcode();
        return opcode == Opcodes.GOTO || (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN);
    }

    private static boolean addWrites(FieldInsnNode read, AbstractInsnNode from, @Nullable AbstractInsnNode to,
            Set<AbstractInsnNode> lazy) {
        Set<AbstractInsnNode> writes = new HashSet<>();
        boolean setsField = false;
        for (AbstractInsnNode i = from; i != null && !i.equals(to); i = i.getNext()) {
            if (i instanceof FieldInsnNode write && write.getOpcode() == Opcodes.PUTFIELD) {
                writes.add(write);
                setsField |= write.name.equals(read.name);
            } else if (!setsField && i instanceof FieldInsnNode other && other.name.equals(read.name)) {
                return false; // As in count++.
            }
        }
        if (setsField) {
            lazy.addAll(writes);
        }
        return setsField;
    }
}

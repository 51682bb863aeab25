package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Finds the places in a synchronized block where a hook may be called. Any call can overflow the stack. Outside the range of the block's handler,
 * the monitor would then stay locked, so HotSpot compiles no method with such a call. The handler also covers itself, so a call in it would be
 * repeated forever.
 */
final class MonitorRegions {
    private MonitorRegions() {
    }

    /** Extends the range of a block's handler to code that is inserted directly after the returned node. */
    static AbstractInsnNode coverFromEntry(MethodNode method, AbstractInsnNode enter) {
        List<LabelNode> starts = labelsAfter(enter);
        // A try statement at the start of the block has the same range start, and comes earlier in the table.
        for (var block : method.tryCatchBlocks.reversed()) {
            if (block.type == null && starts.contains(block.start)) {
                block.start = new LabelNode();
                method.instructions.insert(enter, block.start);
                return block.start;
            }
        }
        return enter;
    }

    /** Returns the instruction after an exit that is followed by a throw, as in the block's handler. Returns null for any other exit. */
    static @Nullable AbstractInsnNode afterExitByThrow(MethodNode method, AbstractInsnNode exit) {
        AbstractInsnNode end = exit.getNext();
        while (end != null && !endsStraightCode(end.getOpcode())) {
            end = end.getNext();
        }
        if (end == null || end.getOpcode() != Opcodes.ATHROW
                || labelsAfter(exit).stream().anyMatch(label -> isTarget(method, label))) {
            return null;
        }
        AbstractInsnNode next = PollingLoops.firstInstruction(exit.getNext());
        // A stack map frame can refer to a NEW by the label before it, so nothing may come between the two.
        return next.getOpcode() == Opcodes.NEW ? null : next;
    }

    /** The opcodes of jumps, switches and returns are consecutive, apart from the two tests for null. */
    private static boolean endsStraightCode(int opcode) {
        return (opcode >= Opcodes.IFEQ && opcode <= Opcodes.RETURN) || opcode == Opcodes.IFNULL
                || opcode == Opcodes.IFNONNULL || opcode == Opcodes.ATHROW || opcode == Opcodes.MONITOREXIT;
    }

    private static List<LabelNode> labelsAfter(AbstractInsnNode instruction) {
        List<LabelNode> labels = new ArrayList<>();
        for (var node = instruction.getNext(); node != null && node.getOpcode() < 0; node = node.getNext()) {
            if (node instanceof LabelNode label) {
                labels.add(label);
            }
        }
        return labels;
    }

    private static boolean isTarget(MethodNode method, LabelNode label) {
        for (AbstractInsnNode i : method.instructions) {
            if ((i instanceof JumpInsnNode jump && label.equals(jump.label))
                    || (i instanceof TableSwitchInsnNode table
                            && (label.equals(table.dflt) || table.labels.contains(label)))
                    || (i instanceof LookupSwitchInsnNode lookup
                            && (label.equals(lookup.dflt) || lookup.labels.contains(label)))) {
                return true;
            }
        }
        return method.tryCatchBlocks.stream().anyMatch(block -> label.equals(block.handler));
    }
}

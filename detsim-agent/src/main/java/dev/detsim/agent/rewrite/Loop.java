package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;

/**
 * A loop in the code of a method.
 *
 * @param body the instructions from its head to the last jump back to that head
 */
record Loop(List<AbstractInsnNode> body) {
    /** Returns the loops of a method. Compilers lay out a loop in one piece, so backward jumps are enough to find them. */
    static Collection<Loop> allOf(InsnList code) {
        var loops = new LinkedHashMap<LabelNode, Loop>();
        List<AbstractInsnNode> all = List.of();
        for (var instruction : code) {
            if (instruction instanceof JumpInsnNode jump && code.indexOf(jump.label) < code.indexOf(jump)) {
                all = all.isEmpty() ? List.of(code.toArray()) : all;
                loops.put(jump.label, new Loop(all.subList(code.indexOf(jump.label), code.indexOf(jump) + 1)));
            }
        }
        return loops.values();
    }

    AbstractInsnNode head() {
        return body.getFirst();
    }

    AbstractInsnNode end() {
        return body.getLast();
    }

    List<JumpInsnNode> jumps() {
        var jumps = new ArrayList<JumpInsnNode>();
        for (var instruction : body) {
            if (instruction instanceof JumpInsnNode jump) {
                jumps.add(jump);
            }
        }
        return jumps;
    }

    /** Returns whether a jump in the loop leads out of it. */
    boolean isLeftBy(JumpInsnNode jump) {
        return !body.contains(jump.label);
    }
}

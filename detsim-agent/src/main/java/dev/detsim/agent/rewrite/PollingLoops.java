package dev.detsim.agent.rewrite;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Inserts the hooks that count the iterations of {@linkplain LoopExits polling and retry loops}, so that virtual time can pass faster in them. */
public final class PollingLoops {
    static final String HOOKS = "java/lang/DetsimPollingLoops";
    static final int IDEMPOTENT = DetsimRetries.IDEMPOTENT;

    private final InsnList code;
    private final String hookSuffix;

    private PollingLoops(InsnList code, String hookSuffix) {
        this.code = code;
        this.hookSuffix = hookSuffix;
    }

    /** What the analysis needs to know about the members that a loop uses. */
    public interface Members {
        /** Returns the modifiers of the field that an instruction accesses. */
        int modifiers(FieldInsnNode field);

        /** Returns the method that a call names if it belongs to the class of this field, and else null. */
        @Nullable
        MethodNode methodBeside(FieldInsnNode field, MethodInsnNode call);
    }

    /** Inserts the hooks into a method of the class {@code owner}, and returns whether there are any. */
    public static boolean insert(String owner, MethodNode method, Members members) {
        return insert(owner, method, members, "");
    }

    /** Does the same for a class of a shared library, which has no scheduling points. */
    public static boolean insertShared(String owner, MethodNode method, Members members) {
        return insert(owner, method, members, "Shared");
    }

    private static boolean insert(String owner, MethodNode method, Members members, String hookSuffix) {
        // A stack map frame can refer to a NEW by the label before it, so nothing may come between the two.
        List<Loop> all = Loop.allOf(method.instructions).stream()
                .filter(loop -> firstInstruction(loop.head()).getOpcode() != Opcodes.NEW).toList();
        List<Loop> polling = all.stream().filter(loop -> LoopExits.polls(loop, members)).toList();
        // Shared libraries have no scheduling points, at which their retries could be counted.
        List<Loop> loops = all.stream()
                .filter(loop -> polling.contains(loop) || (hookSuffix.isEmpty() && LoopExits.retries(loop, members)))
                .toList();
        var inserter = new PollingLoops(method.instructions, hookSuffix);
        var exits = loops.stream().map(loop -> loop.jumps().stream().filter(loop::isLeftBy).toList()).toList();
        int[] ids = IntStream.range(0, loops.size()).map(i -> id(owner, method, i, loops.get(i))).toArray();
        for (int i = 0; i < loops.size(); i++) {
            if (polling.contains(loops.get(i))) {
                inserter.countIterations(loops.get(i), ids[i]);
            } else {
                inserter.countRetries(loops.get(i), ids[i]);
            }
        }
        // An exit of one loop can be a jump back in another, which has a new target now.
        for (int i = 0; i < loops.size(); i++) {
            inserter.markExits(loops.get(i), exits.get(i), ids[i]);
        }
        return !loops.isEmpty();
    }

    private static int id(String owner, MethodNode method, int index, Loop loop) {
        return (owner + method.name + method.desc + index).hashCode() << 2
                | (IdempotentCalls.areAllEffectsOf(loop) ? IDEMPOTENT : 0) | 1;
    }

    private void countRetries(Loop loop, int id) {
        loop.jumps().stream().filter(jump -> jump.label == loop.head())
                .forEach(jump -> code.insertBefore(jump, hook("retries", id)));
    }

    /** Redirects the jumps back to a call of the hook, which the first entry skips. */
    private void countIterations(Loop loop, int id) {
        var first = firstInstruction(loop.head());
        var repeat = new LabelNode();
        var body = new LabelNode();
        var added = new InsnList();
        added.add(new JumpInsnNode(Opcodes.GOTO, body));
        addLabel(added, repeat, first);
        added.add(hook("repeats", id));
        addLabel(added, body, first);
        code.insertBefore(first, added);
        loop.jumps().stream().filter(jump -> jump.label == loop.head()).forEach(jump -> jump.label = repeat);
    }

    /** Adds a label with the same frame as an instruction, if that has one. */
    private static void addLabel(InsnList added, LabelNode label, AbstractInsnNode instruction) {
        added.add(label);
        for (var node = instruction.getPrevious(); node != null && node.getOpcode() < 0; node = node.getPrevious()) {
            if (node instanceof FrameNode frame) {
                added.add(new FrameNode(Opcodes.F_NEW, frame.local.size(), frame.local.toArray(), frame.stack.size(),
                        frame.stack.toArray()));
            }
        }
    }

    private void markExits(Loop loop, List<JumpInsnNode> exits, int id) {
        var places = new LinkedHashSet<AbstractInsnNode>();
        exits.forEach(jump -> places.add(firstInstruction(jump.label)));
        loop.body().stream().filter(LoopExits::isReturn).forEach(places::add);
        if (loop.end().getOpcode() != Opcodes.GOTO) {
            code.insert(loop.end(), hook("leaves", id));
        }
        places.forEach(place -> code.insertBefore(place.getOpcode() == Opcodes.NEW ? place.getNext() : place,
                hook("leaves", id)));
    }

    static AbstractInsnNode firstInstruction(AbstractInsnNode from) {
        var node = from;
        while (node.getOpcode() < 0) {
            node = node.getNext();
        }
        return node;
    }

    private InsnList hook(String name, int id) {
        var call = new InsnList();
        call.add(new LdcInsnNode(id));
        call.add(new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name + hookSuffix, "(I)V", false));
        return call;
    }
}

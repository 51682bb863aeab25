package dev.detsim.agent.rewrite;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The hooks that measure an iteration of a polling loop: at the start of a method, a loop body and a {@code catch} block. Code without any
 * call gets none, so that the JIT compiler can still inline or vectorize it.
 */
public final class WorkCounters {
    private final InsnList code;
    private final boolean countsEntry;
    private final String entryHook;
    private final Map<AbstractInsnNode, String> hooksByLabel = new LinkedHashMap<>();

    /** Finds the places in a method that has its scheduling points. {@code isCall} excludes the calls that only some JVMs add. */
    public WorkCounters(MethodNode method, AccessLevel level, Predicate<AbstractInsnNode> isCall) {
        code = method.instructions;
        // A hook in each method of each library would slow down all runs by a twentieth.
        countsEntry = level != AccessLevel.SHARED && level != AccessLevel.LIBRARY
                && Stream.of(code.toArray()).anyMatch(isCall);
        entryHook = level == AccessLevel.KEPT ? "works" : "enters";
        for (var loop : Loop.allOf(code)) {
            if (loop.body().stream().anyMatch(isCall)) {
                hooksByLabel.put(loop.head(), "works");
            }
        }
        for (var block : method.tryCatchBlocks) {
            if (block.type != null) {
                hooksByLabel.put(block.handler, "catches");
            }
        }
    }

    /** Inserts the hooks. */
    public void insert() {
        hooksByLabel.forEach((label, name) -> {
            var first = PollingLoops.firstInstruction(label);
            // A stack map frame can refer to a NEW by the label before it, so nothing may come between the two.
            code.insertBefore(first.getOpcode() == Opcodes.NEW ? first.getNext() : first, hook(name));
        });
        if (countsEntry) {
            code.insert(hook(entryHook));
        }
    }

    private static MethodInsnNode hook(String name) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, PollingLoops.HOOKS, name, "()V", false);
    }
}

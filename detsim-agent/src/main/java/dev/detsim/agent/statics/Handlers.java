package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.JdkCalls;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Makes killed threads skip exception handlers, since the code of a killed process does not go on. Handlers that
 * release a monitor or a lock are still run: others may wait for it.
 */
final class Handlers {
    private final MethodNode method;

    Handlers(MethodNode method) {
        this.method = method;
    }

    boolean rewrite() {
        Set<LabelNode> seen = new HashSet<>();
        boolean changed = false;
        for (TryCatchBlockNode block : List.copyOf(method.tryCatchBlocks)) {
            if (seen.add(block.handler) && !(block.type == null && unlocks(block.handler))) {
                pass(block.handler);
                changed = true;
            }
        }
        return changed;
    }

    /** Returns whether a handler, or a subroutine that it calls, releases a lock or a monitor that it has not entered itself. */
    private static boolean unlocks(LabelNode handler) {
        AbstractInsnNode rethrow = rethrowOf(handler);
        boolean entersMonitor = false;
        for (AbstractInsnNode i = handler; i != null && (rethrow != null || !leaves(i)); i = i.getNext()) {
            rethrow = i == rethrow ? null : rethrow;
            entersMonitor |= i.getOpcode() == Opcodes.MONITORENTER;
            if (i.getOpcode() == Opcodes.MONITOREXIT && !entersMonitor
                    || i instanceof MethodInsnNode call && isUnlock(call)
                    || i.getOpcode() == Opcodes.JSR && unlocks(((JumpInsnNode) i).label)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isUnlock(MethodInsnNode call) {
        return call.name.equals("unlock") && call.desc.equals("()V")
                || JdkCalls.PRODUCT.ofCall(call.owner, call.name) == JdkCalls.Kind.RELEASE;
    }

    /**
     * Returns the end of a {@code finally} block, which loads the saved exception. Returns null for a block that never gets there, such
     * as one that returns.
     */
    private static @Nullable AbstractInsnNode rethrowOf(LabelNode handler) {
        if (firstInstruction(handler) instanceof VarInsnNode saved && saved.getOpcode() == Opcodes.ASTORE) {
            for (AbstractInsnNode i = saved.getNext(); i != null; i = i.getNext()) {
                if (i instanceof VarInsnNode use && use.var == saved.var) {
                    return use.getOpcode() == Opcodes.ALOAD ? use : null;
                }
            }
        }
        return null;
    }

    private static boolean leaves(AbstractInsnNode i) {
        int code = i.getOpcode();
        return code == Opcodes.ATHROW || code == Opcodes.RET || code == Opcodes.GOTO
                || code >= Opcodes.IRETURN && code <= Opcodes.RETURN;
    }

    private void pass(LabelNode handler) {
        LabelNode after = new LabelNode();
        InsnList code = new InsnList();
        code.add(new InsnNode(Opcodes.DUP));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, Names.DEATH, "pass", "(Ljava/lang/Object;)V", false));
        code.add(after);
        AbstractInsnNode first = firstInstruction(handler);
        uncover(handler, first, after);
        method.instructions.insertBefore(first, code);
    }

    private static AbstractInsnNode firstInstruction(LabelNode handler) {
        AbstractInsnNode i = handler;
        while (i.getOpcode() < 0) {
            i = i.getNext();
        }
        return i;
    }

    /** Compilers have some handlers guard themselves: what they throw would come back to them for ever. */
    private void uncover(LabelNode handler, AbstractInsnNode first, LabelNode after) {
        int at = method.instructions.indexOf(first);
        for (TryCatchBlockNode block : List.copyOf(method.tryCatchBlocks)) {
            int start = method.instructions.indexOf(block.start);
            if (block.handler == handler && start < at && method.instructions.indexOf(block.end) > at) {
                if (start < method.instructions.indexOf(handler) && isCode(block.start, handler)) {
                    method.tryCatchBlocks.add(method.tryCatchBlocks.indexOf(block),
                            new TryCatchBlockNode(block.start, handler, handler, block.type));
                }
                block.start = after;
            }
        }
    }

    private static boolean isCode(AbstractInsnNode from, @Nullable AbstractInsnNode to) {
        for (AbstractInsnNode i = from; i != to; i = i.getNext()) {
            if (i.getOpcode() >= 0) {
                return true;
            }
        }
        return false;
    }
}

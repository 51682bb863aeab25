package dev.detsim.agent.rewrite;

import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognizes the calls of the JDK that a loop can repeat without getting any further: reads, lock operations, spin hints, and atomic writes of
 * a value that is the same in each iteration.
 */
final class IdempotentCalls {
    private static final String ATOMIC = "(java/util/concurrent/atomic/\\w+|java/lang/invoke/VarHandle)\\.";
    private static final Pattern WITHOUT_VALUE = Pattern.compile(ATOMIC + "get(Acquire|Opaque|Plain|Volatile)?"
            + "|java/util/concurrent/locks/[\\w$]+\\.(lock|lockInterruptibly|tryLock|unlock)"
            + "|java/util/concurrent/[\\w/$]+\\.(is[A-Z]\\w*|getCount)"
            + "|java/lang/Thread\\.(currentThread|is[A-Z]\\w*|onSpinWait|yield)");
    private static final Pattern WRITE =
            Pattern.compile(ATOMIC + "(set|lazySet|getAndSet|compareAnd|weakCompareAnd)\\w*");

    private IdempotentCalls() {
    }

    /** Returns whether a loop has no other calls than these, and writes only fixed values to fields and arrays. */
    static boolean areAllEffectsOf(Loop loop) {
        return loop.body().stream().allMatch(instruction -> switch (instruction) {
            case MethodInsnNode call -> include(call, loop) || isOfAgent(call);
            case InvokeDynamicInsnNode _ -> false;
            default -> !isWrite(instruction.getOpcode()) || isInvariant(instruction.getPrevious(), loop);
        });
    }

    private static boolean isWrite(int opcode) {
        return opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
    }

    /** Returns whether the agent has added a call, to find the static fields or the lock of a process, or to a handler. */
    private static boolean isOfAgent(MethodInsnNode call) {
        return call.name.equals("$sh") || call.owner.endsWith(DetsimClasses.HOLDER)
                || (call.owner.equals("java/lang/DetsimLocks") && call.name.equals("of"))
                || call.owner.equals("java/lang/DetsimKillHooks");
    }

    /** Returns whether a call in a loop is one of them. */
    static boolean include(MethodInsnNode call, Loop loop) {
        if (!call.owner.startsWith("java/util/concurrent/") && !call.owner.startsWith("java/lang/")) {
            return false;
        }
        String name = call.owner + "." + call.name;
        return WITHOUT_VALUE.matcher(name).matches()
                || (WRITE.matcher(name).matches() && isInvariant(call.getPrevious(), loop));
    }

    /** Returns whether an instruction pushes the same value in each iteration. */
    private static boolean isInvariant(AbstractInsnNode value, Loop loop) {
        return switch (value) {
            case VarInsnNode load -> !isAssigned(load.var, loop);
            case FieldInsnNode field ->
                field.getOpcode() == Opcodes.GETSTATIC || isInvariant(field.getPrevious(), loop);
            case MethodInsnNode call ->
                isOfAgent(call) || (call.owner.equals("java/lang/Thread") && call.name.equals("currentThread"));
            default -> value.getOpcode() >= Opcodes.ACONST_NULL && value.getOpcode() <= Opcodes.LDC;
        };
    }

    private static boolean isAssigned(int variable, Loop loop) {
        return loop.body().stream().anyMatch(instruction -> switch (instruction) {
            case IincInsnNode increment -> increment.var == variable;
            case VarInsnNode access -> access.var == variable && access.getOpcode() >= Opcodes.ISTORE;
            default -> false;
        });
    }
}

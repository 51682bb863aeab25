package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Replaces shared locks in methods that javac 1.4 or later did not write. Other compilers and optimisers may use the variable that holds
 * the lock for other purposes, so the replacement gets a variable of its own.
 */
final class MonitorVariables {
    private final MethodNode method;
    private final List<AbstractInsnNode> entries = new ArrayList<>();
    private final List<AbstractInsnNode> exits = new ArrayList<>();

    MonitorVariables(MethodNode method) {
        this.method = method;
        for (AbstractInsnNode i : method.instructions) {
            if (i.getOpcode() == Opcodes.MONITORENTER) {
                entries.add(i);
            } else if (i.getOpcode() == Opcodes.MONITOREXIT) {
                exits.add(i);
            }
        }
    }

    /**
     * If entries and exits cannot be paired by their variables, each looks up the lock itself. That is as correct, but the JIT compiler
     * refuses such a method.
     */
    void rewrite() {
        List<Integer> entered = entries.stream().map(MonitorVariables::variable).distinct().sorted().toList();
        List<Integer> left = exits.stream().map(MonitorVariables::variable).distinct().sorted().toList();
        if (entered.contains(-1) || !entered.equals(left)) {
            entries.forEach(i -> method.instructions.insertBefore(i, Monitors.lock()));
            exits.forEach(i -> method.instructions.insertBefore(i, Monitors.lock()));
            return;
        }
        Map<Integer, Integer> own = new TreeMap<>();
        entered.forEach(variable -> own.put(variable, newVariable()));
        entries.forEach(i -> insertBefore(i, Monitors.lock(), new InsnNode(Opcodes.DUP),
                new VarInsnNode(Opcodes.ASTORE, own.getOrDefault(variable(i), -1))));
        exits.forEach(i -> insertBefore(i, new InsnNode(Opcodes.POP),
                new VarInsnNode(Opcodes.ALOAD, own.getOrDefault(variable(i), -1))));
    }

    private int newVariable() {
        int variable = Locals.add(method, "java/lang/Object");
        method.instructions.insert(new VarInsnNode(Opcodes.ASTORE, variable));
        method.instructions.insert(new InsnNode(Opcodes.ACONST_NULL));
        return variable;
    }

    private void insertBefore(AbstractInsnNode place, AbstractInsnNode... instructions) {
        InsnList code = new InsnList();
        for (AbstractInsnNode i : instructions) {
            code.add(i);
        }
        method.instructions.insertBefore(place, code);
    }

    /** Returns the variable that holds the operand of an instruction, or -1 if none is known to. */
    private static int variable(AbstractInsnNode monitor) {
        if (!(Monitors.real(monitor, false) instanceof VarInsnNode before)) {
            return -1;
        }
        return before.getOpcode() == Opcodes.ALOAD || Monitors.storesCopy(before) ? before.var : -1;
    }
}

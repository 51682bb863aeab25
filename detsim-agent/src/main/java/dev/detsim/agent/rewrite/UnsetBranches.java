package dev.detsim.agent.rewrite;

import dev.detsim.agent.classfile.Jumps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the fields that a method initializes lazily: it tests whether the field is unset, and writes it only if it is. Unset means null, 0, false
 * or -1.
 */
final class UnsetBranches {
    private static final Set<Integer> BEFORE_TEST = Set.of(Opcodes.DUP, Opcodes.ISTORE, Opcodes.ILOAD, Opcodes.ASTORE,
            Opcodes.ALOAD, Opcodes.LSTORE, Opcodes.LLOAD, Opcodes.LCONST_0, Opcodes.LCMP, Opcodes.CHECKCAST);

    private UnsetBranches() {
    }

    /** A read whose value goes straight into a jump. {@code ifSet} is the instruction that follows for a value that is set. */
    record Test(FieldInsnNode read, JumpInsnNode jump, AbstractInsnNode ifSet, boolean isForMinusOne) {
    }

    /** A lazily initialized field, with its tests and the writes of any field that run only if it is unset. */
    record LazyField(String name, List<Test> tests, List<FieldInsnNode> writes) {
    }

    /** Returns the lazily initialized fields of a method. */
    static List<LazyField> of(MethodNode method) {
        Map<String, List<Test>> tests = new LinkedHashMap<>();
        List<FieldInsnNode> writes = new ArrayList<>();
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTFIELD) {
                writes.add(field);
            } else if (i instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
                Test test = testOf(field);
                if (test != null) {
                    tests.computeIfAbsent(field.name, _ -> new ArrayList<>()).add(test);
                }
            }
        }
        List<LazyField> found = new ArrayList<>();
        tests.forEach((name, own) -> {
            if (writes.stream().anyMatch(write -> write.name.equals(name))) {
                Set<AbstractInsnNode> ifSet = reachableIfSet(method, own);
                if (writes.stream().noneMatch(write -> write.name.equals(name) && ifSet.contains(write))) {
                    found.add(new LazyField(name, own,
                            writes.stream().filter(write -> !ifSet.contains(write)).toList()));
                }
            }
        });
        return found;
    }

    private static @Nullable Test testOf(FieldInsnNode read) {
        AbstractInsnNode next = read.getNext();
        while (next != null && (next.getOpcode() < 0 || BEFORE_TEST.contains(next.getOpcode()))) {
            next = next.getNext();
        }
        boolean isForMinusOne = next != null && next.getOpcode() == Opcodes.ICONST_M1;
        if (!((isForMinusOne && next != null ? next.getNext() : next) instanceof JumpInsnNode jump)) {
            return null;
        }
        int opcode = jump.getOpcode();
        if (opcode == Opcodes.IFNONNULL || opcode == Opcodes.IFNE || (isForMinusOne && opcode == Opcodes.IF_ICMPNE)) {
            return new Test(read, jump, jump.label, isForMinusOne);
        }
        if (opcode == Opcodes.IFNULL || opcode == Opcodes.IFEQ || (isForMinusOne && opcode == Opcodes.IF_ICMPEQ)) {
            return new Test(read, jump, jump.getNext(), isForMinusOne);
        }
        return null;
    }

    /** Returns the instructions that can run although each of these tests finds its field set. The set is never iterated. */
    private static Set<AbstractInsnNode> reachableIfSet(MethodNode method, List<Test> tests) {
        Set<AbstractInsnNode> reached = new HashSet<>();
        var pending = new ArrayDeque<>(List.of(method.instructions.getFirst()));
        while (!pending.isEmpty()) {
            AbstractInsnNode i = pending.pop();
            if (reached.add(i)) {
                tests.stream().filter(test -> test.jump.equals(i)).findFirst()
                        .ifPresentOrElse(test -> pending.add(test.ifSet), () -> pending.addAll(successors(i)));
                method.tryCatchBlocks.stream().filter(block -> block.start.equals(i))
                        .forEach(block -> pending.add(block.handler));
            }
        }
        return reached;
    }

    private static List<AbstractInsnNode> successors(AbstractInsnNode i) {
        List<AbstractInsnNode> next = new ArrayList<>(Jumps.targets(i));
        int opcode = i.getOpcode();
        boolean ends = opcode == Opcodes.GOTO || opcode == Opcodes.ATHROW
                || (opcode >= Opcodes.TABLESWITCH && opcode <= Opcodes.RETURN);
        if (!ends && i.getNext() != null) {
            next.add(i.getNext());
        }
        return next;
    }
}

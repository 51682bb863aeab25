package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Decides from the exit conditions of a loop whether it polls: whether only another thread or the clock can end it. A loop does not poll if
 * any exit depends on something that the loop changes, such as a counter or an iterator. The analysis sees one method and its direct callees. If in doubt, it
 * answers no, which costs CPU time but cannot make a timeout expire.
 *
 * <p>A <em>retry loop</em> meets a weaker rule: it may also make {@link IdempotentCalls} on the objects that it tests, and wait for replies in a
 * queue. That alone does not make time pass faster.
 */
final class LoopExits {
    private final Loop loop;
    private final PollingLoops.Members members;
    /** The variables whose values are being traced. To meet one again means that it depends on its own previous value. */
    private final Set<Integer> traced = new HashSet<>();
    private final Set<MethodInsnNode> queries = new HashSet<>();
    /** The fields that the exit conditions read. */
    private final List<FieldInsnNode> flags = new ArrayList<>();
    private boolean allowsRetries;
    private boolean observes;
    private boolean endsItself;

    private LoopExits(Loop loop, PollingLoops.Members members) {
        this.loop = loop;
        this.members = members;
    }

    static boolean polls(Loop loop, PollingLoops.Members members) {
        return new LoopExits(loop, members).dependsOnOthers();
    }

    /** Returns whether a loop that does not poll is a retry loop. */
    static boolean retries(Loop loop, PollingLoops.Members members) {
        var exits = new LoopExits(loop, members);
        exits.allowsRetries = true;
        exits.observes = loop.body().stream()
                .anyMatch(instruction -> instruction instanceof MethodInsnNode call && exits.isRetry(call));
        return exits.observes && exits.dependsOnOthers();
    }

    private boolean dependsOnOthers() {
        for (var jump : loop.jumps()) {
            if (jump.getOpcode() != Opcodes.GOTO && !endsItself) {
                examine(jump);
            }
        }
        return !endsItself && !leavesBySwitch() && (observes || spins() || hasNoExit()) && !usesQueriedObject()
                && flags.stream().noneMatch(this::isSetByCallee);
    }

    private boolean isRetry(MethodInsnNode call) {
        return allowsRetries && (IdempotentCalls.include(call, loop) || awaitsReply(call));
    }

    private boolean awaitsReply(MethodInsnNode call) {
        return allowsRetries && call.name.equals("take") && call.owner.startsWith("java/util/concurrent/");
    }

    /** The loop {@code while (!job.finished) job.step()} ends itself if {@code step} sets the flag when, say, its counter reaches a limit. */
    private boolean isSetByCallee(FieldInsnNode flag) {
        return loop.body().stream().anyMatch(instruction -> instruction instanceof MethodInsnNode call
                && setsWhenDone(members.methodBeside(flag, call), flag));
    }

    private boolean setsWhenDone(@Nullable MethodNode callee, FieldInsnNode flag) {
        if (callee == null) {
            return false;
        }
        var exits = new LoopExits(new Loop(List.of(callee.instructions.toArray())), members);
        var handlers = callee.tryCatchBlocks.stream().map(block -> block.handler).toList();
        JumpInsnNode condition = null;
        for (var instruction : callee.instructions) {
            if (instruction instanceof JumpInsnNode jump && jump.getOpcode() != Opcodes.GOTO
                    && jump.getOpcode() != Opcodes.JSR) {
                condition = jump;
            } else if (instruction instanceof LabelNode label && handlers.contains(label)) {
                condition = null;
            } else if (condition != null && sets(instruction, flag)) {
                exits.trace(condition,
                        condition.getOpcode() == Opcodes.IFEQ || condition.getOpcode() == Opcodes.IFNULL);
            }
        }
        // A test of the flag itself, as in "if (running) running = false", says nothing about progress.
        return exits.endsItself && exits.flags.stream().noneMatch(tested -> tested.name.equals(flag.name));
    }

    /** Returns whether an instruction writes a field, or loads it to call {@code set} with a constant. */
    private static boolean sets(AbstractInsnNode instruction, FieldInsnNode flag) {
        return instruction instanceof FieldInsnNode field && field.name.equals(flag.name)
                && (field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC
                        || (field.getNext().getNext() instanceof MethodInsnNode call && call.name.equals("set")));
    }

    /** Parsers and state machines leave their loops from a case of a switch. */
    private boolean leavesBySwitch() {
        var cases = loop.body().stream().flatMap(instruction -> switch (instruction) {
            case TableSwitchInsnNode table -> Stream.concat(table.labels.stream(), Stream.of(table.dflt));
            case LookupSwitchInsnNode lookup -> Stream.concat(lookup.labels.stream(), Stream.of(lookup.dflt));
            default -> Stream.empty();
        }).toList();
        return !cases.isEmpty() && (!loop.body().containsAll(cases)
                || loop.body().stream().anyMatch(LoopExits::isReturn)
                || loop.jumps().stream().anyMatch(jump -> jump.getOpcode() == Opcodes.GOTO && loop.isLeftBy(jump)));
    }

    private boolean hasNoExit() {
        return loop.end().getOpcode() == Opcodes.GOTO && loop.jumps().stream().noneMatch(loop::isLeftBy)
                && loop.body().stream().noneMatch(LoopExits::isReturn);
    }

    private void examine(JumpInsnNode jump) {
        boolean leavesIfTaken = loop.isLeftBy(jump);
        if (leavesIfTaken || leavesIfNotTaken(jump)) {
            int opcode = jump.getOpcode();
            trace(jump, leavesIfTaken ? opcode == Opcodes.IFNE || opcode == Opcodes.IFNONNULL
                    : opcode == Opcodes.IFEQ || opcode == Opcodes.IFNULL);
        }
    }

    /** A {@code throw} is no exit here, because it is usually a failed assertion. */
    private boolean leavesIfNotTaken(JumpInsnNode jump) {
        var next = jump.getNext();
        while (next != null && !(next instanceof JumpInsnNode) && !isReturn(next)) {
            if (next.getOpcode() == Opcodes.ATHROW) {
                return false;
            }
            next = next.getNext();
        }
        return next == null || jump == loop.end() || isReturn(next)
                || next.getOpcode() == Opcodes.GOTO && loop.isLeftBy((JumpInsnNode) next);
    }

    static boolean isReturn(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.IRETURN && instruction.getOpcode() <= Opcodes.RETURN;
    }

    /** Examines the expression that an instruction consumes. {@code awaitsSuccess} tells that the loop ends when it is true or not null. */
    private void trace(AbstractInsnNode consumer, boolean awaitsSuccess) {
        for (var part = consumer.getPrevious(); part != loop.head() && !endsStatement(part); part =
                part.getPrevious()) {
            switch (part) {
                case IincInsnNode _ -> endsItself = true;
                case VarInsnNode variable when !isStore(variable) -> traceVariable(variable.var, awaitsSuccess);
                case FieldInsnNode field -> {
                    flags.add(field);
                    endsItself |= isWritten(field);
                    observes |= (members.modifiers(field) & Opcodes.ACC_VOLATILE) != 0;
                }
                case MethodInsnNode call when !call.name.contains("$") -> {
                    endsItself |= !awaitsSuccess && !isQuery(call) && !isRetry(call)
                            && !(allowsRetries && call.name.equals("equals"));
                    observes = true;
                    queries.add(call);
                }
                default -> {
                    // Constants and arithmetic do not matter.
                }
            }
        }
    }

    private void traceVariable(int variable, boolean awaitsSuccess) {
        endsItself |= !traced.add(variable);
        for (var instruction : loop.body()) {
            endsItself |= instruction instanceof IincInsnNode increment && increment.var == variable;
            if (!endsItself && instruction instanceof VarInsnNode store && isStore(store) && store.var == variable) {
                trace(store, awaitsSuccess);
            }
        }
        traced.remove(variable);
    }

    /** An assignment whose value was duplicated is part of a larger expression. */
    private static boolean endsStatement(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        boolean assigns = isStore(instruction) || opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
        if (assigns) {
            int previous = instruction.getPrevious().getOpcode();
            return previous < Opcodes.DUP || previous > Opcodes.DUP2_X2;
        }
        return instruction instanceof JumpInsnNode || opcode == Opcodes.POP || opcode == Opcodes.POP2
                || opcode == Opcodes.ATHROW || isReturn(instruction)
                || instruction instanceof MethodInsnNode call && call.desc.endsWith(")V");
    }

    private static boolean isStore(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.ISTORE && instruction.getOpcode() <= Opcodes.SASTORE;
    }

    private boolean isWritten(FieldInsnNode field) {
        return loop.body().stream().anyMatch(other -> other instanceof FieldInsnNode write
                && (write.getOpcode() == Opcodes.PUTFIELD || write.getOpcode() == Opcodes.PUTSTATIC)
                && write.name.equals(field.name));
    }

    /** Returns whether a call looks like a getter, a clock read, or a calculation with times. */
    private static boolean isQuery(MethodInsnNode call) {
        return call.owner.startsWith("java/time/") || call.owner.equals("java/util/concurrent/TimeUnit")
                || call.desc.startsWith("()") && !Changes.isWrite(call.name)
                        && (call.getOpcode() == Opcodes.INVOKESTATIC
                                || call.name.startsWith("get") || call.name.startsWith("is")
                                || call.name.equals("size"));
    }

    /** The loop {@code while (!queue.isEmpty()) queue.poll()} ends itself. Objects are told apart by their types. */
    private boolean usesQueriedObject() {
        return loop.body().stream().anyMatch(instruction -> instruction instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESTATIC && !queries.contains(call) && !isQuery(call)
                && !isRetry(call)
                && queries.stream().anyMatch(query -> query.owner.equals(call.owner) && !awaitsReply(query)));
    }

    private boolean spins() {
        return loop.body().stream().anyMatch(instruction -> instruction instanceof MethodInsnNode call
                && call.owner.equals("java/lang/Thread")
                && (call.name.equals("yield") || call.name.equals("onSpinWait")));
    }
}

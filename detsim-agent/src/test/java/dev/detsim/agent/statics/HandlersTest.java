package dev.detsim.agent.statics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** Handlers as compilers write them, and which of them a killed thread passes by. */
class HandlersTest {
    private final Label start = new Label();
    private final Label handler = new Label();
    private final Label end = new Label();

    /** A method with a call, guarded from {@code from} on by a handler of these instructions. */
    private MethodNode guarded(Label from, int... instructions) {
        MethodNode method = new MethodNode(Opcodes.ASM9, Opcodes.ACC_STATIC, "m", "()V", null, null);
        method.visitTryCatchBlock(from, end, handler, null);
        method.visitLabel(start);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/System", "gc", "()V", false);
        method.visitInsn(Opcodes.RETURN);
        method.visitLabel(handler);
        for (int instruction : instructions) {
            method.visitInsn(instruction);
        }
        method.visitLabel(end);
        method.visitInsn(Opcodes.RETURN);
        return method;
    }

    private static AbstractInsnNode pass(MethodNode method) {
        return List.of(method.instructions.toArray()).stream()
                .filter(i -> i instanceof MethodInsnNode call && call.name.equals("pass")).findFirst().orElseThrow();
    }

    private static boolean isGuarded(MethodNode method, AbstractInsnNode instruction) {
        int at = method.instructions.indexOf(instruction);
        return method.tryCatchBlocks.stream().anyMatch(block -> method.instructions.indexOf(block.start) < at
                && method.instructions.indexOf(block.end) > at);
    }

    @Test
    void aHandlerIsPassedByWhereItBegins() {
        MethodNode method = guarded(start, Opcodes.ATHROW);
        assertThat(new Handlers(method).rewrite()).isTrue();
        assertThat(pass(method).getPrevious().getOpcode()).isEqualTo(Opcodes.DUP);
        assertThat(pass(method).getNext().getNext().getOpcode()).isEqualTo(Opcodes.ATHROW);
    }

    /** What it throws would come back to it for ever. */
    @Test
    void aHandlerThatGuardsItselfDoesNotGuardThePassing() {
        for (Label from : List.of(start, handler)) {
            MethodNode method = guarded(from, Opcodes.POP, Opcodes.NOP);
            assertThat(new Handlers(method).rewrite()).isTrue();
            assertThat(isGuarded(method, pass(method))).isFalse();
            assertThat(isGuarded(method, pass(method).getNext().getNext())).isTrue();
            assertThat(method.tryCatchBlocks).extracting(block -> block.handler).containsOnly(
                    method.tryCatchBlocks.getFirst().handler);
            assertThat(method.tryCatchBlocks).hasSize(from == start ? 2 : 1);
        }
    }

    @Test
    void aHandlerThatLeavesAMonitorInASubroutineIsRun() {
        MethodNode method = guarded(start);
        Label subroutine = new Label();
        method.instructions.remove(method.instructions.getLast());
        method.visitJumpInsn(Opcodes.JSR, subroutine);
        method.visitInsn(Opcodes.ATHROW);
        method.visitLabel(subroutine);
        method.visitVarInsn(Opcodes.ASTORE, 1);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitInsn(Opcodes.MONITOREXIT);
        method.visitVarInsn(Opcodes.RET, 1);
        assertThat(new Handlers(method).rewrite()).isFalse();
    }

    @Test
    void whoLeavesAMonitorIsRun() {
        MethodNode method = guarded(handler, Opcodes.ACONST_NULL, Opcodes.MONITOREXIT, Opcodes.ATHROW);
        List<TryCatchBlockNode> before = List.copyOf(method.tryCatchBlocks);
        assertThat(new Handlers(method).rewrite()).isFalse();
        assertThat(method.tryCatchBlocks).isEqualTo(before);
    }
}

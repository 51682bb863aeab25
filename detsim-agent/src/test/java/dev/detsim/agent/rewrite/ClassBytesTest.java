package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

class ClassBytesTest {
    /** Groovy leaves unreachable code behind, and JaCoCo puts a probe into it that needs more stack than the rest of the method. */
    @Test
    void theStackHasRoomForUnreachableCode() {
        var type = new ClassNode();
        type.visit(Opcodes.V1_8, Opcodes.ACC_PUBLIC, "Dead", null, "java/lang/Object", null);
        var method = type.visitMethod(Opcodes.ACC_STATIC, "run", "([Z)V", null, null);
        method.visitInsn(Opcodes.RETURN);
        method.visitFrame(Opcodes.F_NEW, 1, new Object[] {"[Z"}, 1, new Object[] {"java/lang/Throwable"});
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitInsn(Opcodes.ICONST_0);
        method.visitInsn(Opcodes.ICONST_1);
        method.visitInsn(Opcodes.BASTORE);
        method.visitInsn(Opcodes.ATHROW);
        method.visitMaxs(4, 1);

        assertThat(ClassFile.of().verify(ClassBytes.of(type, new ClassWriter(ClassWriter.COMPUTE_MAXS)))).isEmpty();
    }
}

package dev.detsim.agent.classfile;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.ClassFileReader;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodNode;

class CodeDigestTest {
    private static final byte[] ORIGINAL = requireNonNull(ClassFileReader.read(FutureTask.class));

    /** The result begins with the constants of the original, as a class file does that the JVM has rebuilt. */
    private static boolean matchesAfter(Consumer<ClassNode> change) {
        var reader = new ClassReader(ORIGINAL);
        var type = new ClassNode();
        reader.accept(type, 0);
        change.accept(type);
        var writer = new ClassWriter(reader, 0);
        type.accept(writer);
        writer.newUTF8("a further constant");
        return CodeDigest.matches(CodeDigest.of(ORIGINAL), writer.toByteArray());
    }

    private static MethodNode run(ClassNode type) {
        return type.methods.stream().filter(method -> method.name.equals("run")).findFirst().orElseThrow();
    }

    @Test
    void ignoresTheOrderOfMethodsAndFurtherConstants() {
        assertThat(matchesAfter(type -> {
            Collections.reverse(type.methods);
            run(type).localVariables = List.of();
        })).isTrue();
    }

    @Test
    void seesEveryKindOfChange() {
        var matches = Stream.<Consumer<ClassNode>>of(
                type -> run(type).instructions.insert(new InsnNode(Opcodes.NOP)),
                type -> run(type).tryCatchBlocks.removeLast(),
                type -> run(type).access |= Opcodes.ACC_SYNCHRONIZED,
                type -> run(type).name = "done",
                type -> type.methods.remove(run(type)),
                type -> type.fields.removeLast(),
                type -> type.interfaces.add("java/util/concurrent/Callable"),
                type -> run(type).visitAnnotation("Ljava/lang/Deprecated;", true)).map(CodeDigestTest::matchesAfter);

        assertThat(matches).containsOnly(false);
    }
}

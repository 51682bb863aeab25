package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.ClassFileReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Tests of the size limit for optional hooks. */
class OptionalHooksTest {
    private static final byte[] SAMPLE = Objects.requireNonNull(ClassFileReader.read(Sample.class));
    private final List<String> gaps = new ArrayList<>();

    static final class Sample {
        void small() {
        }

        void large() {
        }
    }

    @Test
    void aMethodThatWouldBeTooLargeIsReportedAndTheOthersKeepTheirHooks() {
        byte[] hooked = OptionalHooks.insert(SAMPLE,
                (_, method) -> prependNops(method, method.name.equals("large") ? 70_000 : 1), gaps::add);
        ClassNode type = new ClassNode();
        new ClassReader(hooked).accept(type, ClassReader.SKIP_DEBUG);
        assertThat(type.methods).filteredOn(method -> method.instructions.getFirst().getOpcode() == Opcodes.NOP)
                .extracting(method -> method.name).containsExactly("<init>", "small");
        assertThat(gaps).containsExactly(Gap.UNWATCHED.in(Type.getInternalName(Sample.class), "large"));
    }

    @Test
    void aClassWithoutHooksIsNotWrittenAgain() {
        assertThat(OptionalHooks.insert(SAMPLE, (_, _) -> false, gaps::add)).isNull();
    }

    private static boolean prependNops(MethodNode method, int count) {
        for (int i = 0; i < count; i++) {
            method.instructions.insert(new InsnNode(Opcodes.NOP));
        }
        return true;
    }
}

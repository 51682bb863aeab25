package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.agent.ClassFileReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Runs initializers with the added calls, which go to {@link Calls} in place of the hooks. */
class DaemonCallsTest {
    /** Records the calls. It is public because the samples have another class loader. */
    public static final class Calls {
        private static final List<String> ALL = new ArrayList<>();

        private Calls() {
        }

        public static void initializing(String name) {
            ALL.add("start");
        }

        public static void initialized(Class<?> type) {
            ALL.add("end");
        }
    }

    static final class Throwing {
        static final int VALUE = Integer.parseInt("none");
    }

    static final class Recovering {
        static int value;

        static {
            try {
                value = Integer.parseInt("none");
            } catch (NumberFormatException _) {
                value = 1;
            }
        }
    }

    @BeforeEach
    void forgetCalls() {
        Calls.ALL.clear();
    }

    @Test
    void anInitializerThatThrowsReportsItsEnd() {
        assertThatThrownBy(() -> initialize(Throwing.class)).isInstanceOf(ExceptionInInitializerError.class)
                .hasCauseInstanceOf(NumberFormatException.class);
        assertThat(Calls.ALL).containsExactly("start", "end");
    }

    @Test
    void anInitializerKeepsItsOwnHandlers() throws ClassNotFoundException {
        initialize(Recovering.class);
        assertThat(Calls.ALL).containsExactly("start", "end");
    }

    private static void initialize(Class<?> sample) throws ClassNotFoundException {
        byte[] file = withRecordedCalls(DaemonCalls.aroundInitializer(Type.getInternalName(sample),
                Objects.requireNonNull(ClassFileReader.read(sample))));
        Class.forName(sample.getName(), true, new ClassLoader(sample.getClassLoader()) {
            {
                defineClass(sample.getName(), file, 0, file.length);
            }
        });
    }

    private static byte[] withRecordedCalls(byte[] file) {
        var type = new ClassNode();
        new ClassReader(file).accept(type, 0);
        type.methods.forEach(method -> method.instructions.forEach(instruction -> {
            if (instruction instanceof MethodInsnNode call && call.owner.equals("java/lang/DetsimProject")) {
                call.owner = Type.getInternalName(Calls.class);
            }
        }));
        var writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }
}

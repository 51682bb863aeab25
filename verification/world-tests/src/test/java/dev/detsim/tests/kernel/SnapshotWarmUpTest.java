package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.core.vm.Snapshot;
import dev.detsim.tests.jvm.AnotherJvm;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The JDK generates code for a method handle after many calls, under locks that simulated threads also take. A carrier that did so while it
 * inspects a blocked thread could deadlock, so that code must exist before the first run.
 */
@Tag("slow")
class SnapshotWarmUpTest {
    @Test
    void theJdkHasCustomizedEachMethodHandleAfterAnEmptyRun() throws Exception {
        var lines = AnotherJvm.of(SnapshotWarmUpTest.class).withAgent()
                .options("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED").run().succeeded();

        assertThat(lines).filteredOn(line -> line.contains(" is customized: ")).isNotEmpty()
                .allMatch(line -> line.endsWith("true"));
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Simulator.seed(0).run(_ -> {
        });
        for (Field field : Snapshot.class.getDeclaredFields()) {
            if (field.getType() == Method.class) {
                field.setAccessible(true);
                Object accessor = read(field.get(null), Method.class, "methodAccessor");
                Object form = read(read(accessor, accessor.getClass(), "target"), MethodHandle.class, "form");
                System.out.println(
                        field.getName() + " is customized: " + (read(form, form.getClass(), "customized") != null));
            }
        }
    }

    /** Reflection hides some of these fields. */
    private static Object read(Object object, Class<?> type, String name) throws ReflectiveOperationException {
        Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
        Object instance = unsafe.getMethod("getUnsafe").invoke(null);
        Object offset = unsafe.getMethod("objectFieldOffset", Class.class, String.class).invoke(instance, type, name);
        return unsafe.getMethod("getReference", Object.class, long.class).invoke(instance, object, offset);
    }
}

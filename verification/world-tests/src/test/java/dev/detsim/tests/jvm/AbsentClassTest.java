package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A class that is not there is looked for once in a JVM, which no world may see: libraries log that they do without it. */
class AbsentClassTest {
    /** A method that needs a class which nobody has. */
    private static MethodHandle user(String name) throws ReflectiveOperationException {
        byte[] type = ClassFile.of().build(ClassDesc.of(AbsentClassTest.class.getPackageName(), name),
                made -> made.withMethodBody("use", ConstantDescs.MTD_void, ClassFile.ACC_STATIC | ClassFile.ACC_PUBLIC,
                        code -> code.new_(ClassDesc.of("absent.Optional")).pop().return_()));
        return MethodHandles.lookup().findStatic(MethodHandles.lookup().defineClass(type), "use",
                MethodType.methodType(void.class));
    }

    private static String trace(MethodHandle user) {
        try {
            user.invokeExact();
            throw new AssertionError("[absent.Optional] is there");
        } catch (NoClassDefFoundError e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            return trace.toString();
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void theFirstWorldSeesWhatTheNextSees() throws Exception {
        MethodHandle user = user("UserInWorlds");
        List<String> traces = new ArrayList<>();
        RunResult[] runs = new RunResult[2];
        for (int i = 0; i < runs.length; i++) {
            runs[i] = Worlds.run(RunOptions.of(1), _ -> {
                String trace = trace(user);
                traces.add(trace);
                System.out.println(trace);
            });
            assertThat(runs[i].failure()).isEmpty();
        }
        assertThat(traces.getLast()).isEqualTo(traces.getFirst()).contains("ClassNotFoundException: absent.Optional");
        assertThat(runs[1].hash()).isEqualTo(runs[0].hash());
    }

    @Test
    void aRealJvmShowsItsLoaderTheFirstTimeOnly() throws Exception {
        MethodHandle user = user("User");
        assertThat(trace(user)).contains("loadClass");
        assertThat(trace(user)).doesNotContain("loadClass");
    }
}

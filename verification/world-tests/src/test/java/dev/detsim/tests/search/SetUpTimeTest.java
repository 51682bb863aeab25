package dev.detsim.tests.search;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Simulator;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a test runs a lot of new code, a background thread gets as far as it would during the class loading on a real machine. */
class SetUpTimeTest {
    private static final int POOL_SIZE = 10;

    @TempDir
    private Path directory;

    @Test
    void aPoolFillsDuringALargeSetUp() throws IOException, ReflectiveOperationException {
        Method setUp = setUp("LargeSetUp", 2_000);

        assertThat(IntStream.range(0, 20).map(seed -> connectionsAfter(setUp, seed))).containsOnly(POOL_SIZE);
    }

    @Test
    void aSmallSetUpIsOverBeforeTheFirstConnection() throws IOException, ReflectiveOperationException {
        assertThat(connectionsAfter(setUp("SmallSetUp", 400), 0)).isZero();
    }

    private static int connectionsAfter(Method setUp, int seed) {
        var seen = new AtomicInteger();
        Simulator.seed(seed).delays(Delays.NONE).run(_ -> {
            var connections = new AtomicInteger();
            var filler = Computation.start(() -> {
                while (connections.get() < POOL_SIZE) {
                    Thread.sleep(20);
                    connections.incrementAndGet();
                }
                return 0L;
            });
            setUp.invoke(null, new AtomicInteger());
            seen.set(connections.get());
            filler.get();
        });
        return seen.get();
    }

    /** Generates a method with this many different accesses to shared memory. */
    private Method setUp(String name, int accesses) throws IOException, ReflectiveOperationException {
        ClassDesc counter = ClassDesc.of(AtomicInteger.class.getName());
        byte[] classFile = ClassFile.of().build(ClassDesc.of(name),
                type -> type.withMethodBody("run", MethodTypeDesc.of(CD_void, counter),
                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC, code -> {
                            for (int i = 0; i < accesses; i++) {
                                code.aload(0).invokevirtual(counter, "incrementAndGet", MethodTypeDesc.of(CD_int))
                                        .pop();
                            }
                            code.return_();
                        }));
        Files.write(directory.resolve(name + ".class"), classFile);
        try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            return loader.loadClass(name).getMethod("run", AtomicInteger.class);
        }
    }
}

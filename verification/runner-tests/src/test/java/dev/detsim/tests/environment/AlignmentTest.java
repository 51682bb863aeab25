package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.lang.classfile.ClassFile;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A program that aligns its memory takes the same branches in each run, and one that forgets to align it is not lucky. */
class AlignmentTest {
    private static final int[] SIZES = {1, 31, 32, 100, 4096, 5000, 1 << 20};

    @Simulation(seeds = 2)
    void memoryStartsSixteenBytesAfterABoundary() throws Exception {
        for (int size : new int[] {64, 100, 4096, 5000, 1 << 20}) {
            int boundary = Math.min(4096, Integer.highestOneBit(size));
            assertThat(ByteBuffer.allocateDirect(size).alignmentOffset(0, boundary)).isEqualTo(16);
            assertThat((long) unsafe("allocateMemory", (long) size) % boundary).isEqualTo(16);
        }
    }

    @TwinTest(seeds = 1)
    void aMovedBufferIsClearAndAMovedBlockKeepsItsContent(Seen seen) throws Exception {
        long block = (long) unsafe("allocateMemory", 8L);
        unsafe("putLong", block, 42L);
        for (int size : SIZES) {
            ByteBuffer buffer = ByteBuffer.allocateDirect(size);
            seen.answer(buffer.mismatch(ByteBuffer.allocate(size)));
            buffer.put(size - 1, (byte) -1);
            block = (long) unsafe("reallocateMemory", block, size + 8L);
            seen.answer(unsafe("getLong", block));
        }
        unsafe("freeMemory", block);
    }

    /** Some libraries call the JDK's internal class directly. This module cannot compile such a call, so it generates one. */
    private static Object unsafe(String method, Object... arguments) throws ReflectiveOperationException {
        Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
        Class<?>[] parameters = Arrays.stream(arguments).map(_ -> long.class).toArray(Class<?>[]::new);
        Class<?> result = unsafe.getMethod(method, parameters).getReturnType();
        MethodTypeDesc type = MethodType.methodType(result, parameters).describeConstable().orElseThrow();
        ClassDesc owner = ClassDesc.of(unsafe.getName());
        byte[] caller = ClassFile.of().build(ClassDesc.of("Caller"), builder -> builder.withMethodBody(method, type,
                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC, code -> {
                    code.invokestatic(owner, "getUnsafe", MethodTypeDesc.of(owner));
                    for (int i = 0; i < arguments.length; i++) {
                        code.lload(code.parameterSlot(i));
                    }
                    code.invokevirtual(owner, method, type).return_(TypeKind.from(result));
                }));
        return new Loader().define(caller).getMethod(method, parameters).invoke(null, arguments);
    }

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] classFile) {
            return defineClass("Caller", classFile, 0, classFile.length);
        }
    }
}

package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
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

    /** Some libraries use the JDK's internal class directly. */
    private static Object unsafe(String method, Object... arguments) throws ReflectiveOperationException {
        Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
        return type.getMethod(method, Arrays.stream(arguments).map(_ -> long.class).toArray(Class<?>[]::new))
                .invoke(type.getMethod("getUnsafe").invoke(null), arguments);
    }
}

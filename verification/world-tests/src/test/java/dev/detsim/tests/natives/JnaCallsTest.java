package dev.detsim.tests.natives;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.Structure;
import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Calls of the C library through JNA. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class JnaCallsTest {
    private static final String OPTION = "-Ddetsim.natives=com.sun.jna.";

    /** The functions as a mapped interface. */
    public interface Libc extends Library {
        int getpid();

        int open(String path, int flags);

        NativeLong read(int descriptor, byte[] to, NativeLong count);

        NativeLong pread(int descriptor, ByteBuffer to, NativeLong count, long position);

        int close(int descriptor);

        int getrlimit(int resource, Limits limits);

        String strerror(int errno);

        double cos(double angle);
    }

    /** {@code struct rlimit}. */
    @Structure.FieldOrder({"soft", "hard"})
    public static final class Limits extends Structure {
        public long soft;
        public long hard;
    }

    /** The functions as directly mapped methods. Another class registers them. */
    private static final class Direct {
        static native int open(String path, int flags) throws LastErrorException;

        static native int fsync(int descriptor) throws LastErrorException;

        static native Pointer strerror(int errno);

        native int close(int descriptor);
    }

    /** Registers itself, as most such classes do. */
    private static final class SelfRegistered {
        static {
            Native.register("c");
        }

        static native int getpagesize();
    }

    @TwinTest(seeds = 2)
    void anInterfaceIsMapped(Seen seen) throws Exception {
        Libc libc = Native.load("c", Libc.class);
        assertThat((long) libc.getpid()).isEqualTo(ProcessHandle.current().pid());
        Path file = Files.writeString(Files.createTempFile("jna", ""), "text");
        seen.answer(libc.open(file + "x", 0) + " " + libc.strerror(Native.getLastError()));
        int descriptor = libc.open(file.toString(), 0);
        byte[] bytes = new byte[3];
        seen.answer(libc.read(descriptor, bytes, new NativeLong(3)) + Arrays.toString(bytes));
        for (ByteBuffer buffer : List.of(ByteBuffer.allocate(4), ByteBuffer.allocateDirect(4))) {
            seen.answer(libc.pread(descriptor, buffer.position(1), new NativeLong(3), 1) + " " + buffer.getInt(0));
        }
        var limits = new Limits();
        seen.answer(libc.close(descriptor) + " " + libc.getrlimit(7, limits) + " " + (limits.soft != 0));
        seen.answer(Native.load("m", Libc.class).cos(0));
    }

    @TwinTest(seeds = 2)
    void methodsAreMappedDirectly(Seen seen) throws Exception {
        Native.register(Direct.class, "c");
        int descriptor = Direct.open(Files.createTempDirectory("jna").toString(), 0);
        seen.answer(Direct.fsync(descriptor) + " " + new Direct().close(descriptor));
        seen.outcome(() -> Direct.open("/no/such/file", 0));
        seen.answer(Direct.strerror(2).getString(0) + SelfRegistered.getpagesize());
    }

    @TwinTest(seeds = 2)
    void memoryIsAccessed(Seen seen) {
        try (var memory = new Memory(64)) {
            memory.clear();
            memory.write(8, new int[] {1, 2, 3}, 1, 2);
            memory.setDouble(16, 1.5);
            memory.setString(24, "text");
            memory.setPointer(32, memory.share(24));
            memory.setShort(40, (short) -2);
            seen.answer(Arrays.toString(memory.getIntArray(4, 3)) + memory.getDouble(16) + memory.getShort(40));
            seen.answer(memory.getPointer(32).getString(0) + memory.indexOf(24, (byte) 'x') + memory.getLong(8));
            ByteBuffer view = memory.getByteBuffer(8, 8);
            seen.answer(view.getInt() + " " + Native.getDirectBufferPointer(view).getInt(4));
        }
    }

    /** A function and a library that are not simulated. */
    public interface Others extends Library {
        int getpriority(int kind, int id);

        String zlibVersion();
    }

    @Test
    void whatIsNotSimulatedIsNamed() {
        var run = Simulator.seed(0).result(_ -> Native.load("c", Others.class).getpriority(0, 0));
        assertThat(run.failure().orElseThrow()).isInstanceOf(UnsatisfiedLinkError.class)
                .hasMessageContainingAll("[getpriority]", OPTION);
        assertThat(run.counters().keySet()).anyMatch(name -> name.matches("(?s)warning: .*JNA.*getpriority"));
        assertThat(Simulator.seed(0).result(_ -> Native.load("z", Others.class)).failure().orElseThrow())
                .isInstanceOf(UnsatisfiedLinkError.class).hasMessageContainingAll("[libz.so]", OPTION);
    }

    @Tag("slow")
    @Test
    void theAdvisedOptionMakesTheCallsReal() throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of(OPTION)).toList();
        assertThat(AnotherJvm.run(options, JnaCallsTest.class, List.of()).succeeded().stream()
                .filter(line -> line.startsWith("hash ")).toList()).hasSize(2).satisfies(
                        hashes -> assertThat(hashes.getFirst()).isEqualTo(hashes.getLast()));
    }

    public static void main(String[] args) {
        for (int run = 0; run < 2; run++) {
            System.out.println("hash " + Simulator.seed(0).run(_ -> {
                assertThat(Native.load("c", Others.class).getpriority(0, 0)).isBetween(-20, 19);
                Native.register(Direct.class, "c");
                assertThat(Direct.strerror(2).getString(0)).isNotEmpty();
            }).hash());
        }
    }
}

package dev.detsim.natives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.fs.model.OpenFlags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The simulated C functions do what POSIX says, or fail with their name. They are called here as C code would call them. The test is
 * in this module because it needs simulated disks.
 */
class PosixTest {
    private static final int READ_WRITE_CREATE = 0x42;
    private static final int READ_WRITE = 3;
    private static final int SHARED = 1;
    private static final int PRIVATE = 2;
    private static final int EBUSY = 16;
    private static final int EOWNERDEAD = 130;

    private static void run(SimBody body) {
        Simulator.seed(1).delays(Delays.NONE).run(body);
    }

    /** Returns a block of C memory that holds these numbers. */
    private static long struct(long... fields) {
        var bytes = ByteBuffer.allocate(64).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asLongBuffer().put(fields);
        long block = MemoryFunctions.malloc(bytes.capacity());
        MemoryFunctions.put(bytes.array(), bytes.capacity(), block);
        return block;
    }

    private static int open(String path) {
        return PathFunctions.open(MemoryFunctions.copy(path), READ_WRITE_CREATE, 0x1b6);
    }

    /** Returns the message with which the last call has left C code. */
    private static String failure() throws ReflectiveOperationException {
        Object carrier = Class.forName("java.lang.DetsimCarrier").getMethod("current").invoke(null);
        var thrown = carrier.getClass().getField("thrownInNative");
        String message = String.valueOf(thrown.get(carrier));
        thrown.set(carrier, null);
        MemoryFunctions.put(new byte[Long.BYTES], Long.BYTES, MachineCode.LEFT);
        return message;
    }

    @Test
    void aFutexWaitEndsAtItsTimeout() {
        run(sim -> {
            assertThat(ConditionFunctions.syscall(202, struct(0), 0, 0, struct(2, 0))).isEqualTo(-1);

            assertThat(MemoryFunctions.bytes(NativeErrno.ADDRESS, 1)).containsExactly(110);
            assertThat(sim.now()).isBetween(Duration.ofSeconds(2), Duration.ofMillis(2_100));
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 16", "1, 0", "2, 16"})
    void onlyARecursiveMutexCanBeTakenAgain(long type, int result) {
        run(_ -> {
            long mutex = struct();
            MutexFunctions.pthreadMutexInit(mutex, struct(type));
            MutexFunctions.pthreadMutexLock(mutex);

            assertThat(MutexFunctions.pthreadMutexTrylock(mutex)).isEqualTo(result);
        });
    }

    private static long mappedMutex() {
        int fd = open("/mutex");
        FileFunctions.ftruncate(fd, 4096);
        return FileFunctions.mmap(0, 4096, READ_WRITE, SHARED, fd, 0);
    }

    @Test
    void aMutexInAFileExcludesAnotherProcessUntilItsOwnerDies() {
        run(sim -> {
            Node owner = sim.node("owner").main(() -> {
                MutexFunctions.pthreadMutexInit(mappedMutex(), struct(0xC000_0000L));
                MutexFunctions.pthreadMutexLock(mappedMutex());
                Thread.sleep(Long.MAX_VALUE);
            }).start();
            Node other = sim.node("other").disk(owner).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            Thread.sleep(1_000);
            assertThat(other.call(() -> MutexFunctions.pthreadMutexTrylock(mappedMutex()))).isEqualTo(EBUSY);

            Thread.ofPlatform().start(() -> {
                LockSupport.parkNanos(1_000_000_000);
                owner.kill();
            });
            assertThat(other.call(() -> MutexFunctions.pthreadMutexLock(mappedMutex()))).isEqualTo(EOWNERDEAD);
        });
    }

    @Test
    void setLockWaitsForAnotherProcess() {
        run(sim -> {
            Node holder = sim.node("holder").main(() -> {
                try (var file = FileChannel.open(Path.of("/lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                        var _ = file.lock()) {
                    Thread.sleep(5_000);
                }
            }).start();
            Node other = sim.node("other").disk(holder).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            Thread.sleep(1_000);

            assertThat(other.call(() -> FileFunctions.fcntl(open("/lock"), 7, struct(1)))).isZero();
            assertThat(sim.now()).isGreaterThan(Duration.ofSeconds(5));
        });
    }

    @ParameterizedTest
    @CsvSource({SHARED + ", new", PRIVATE + ", old"})
    void onlyASharedMappingWritesToTheFile(int flags, String content) {
        run(_ -> {
            Path file = Files.writeString(Path.of("/mapped"), "old");
            long address = FileFunctions.mmap(0, 3, READ_WRITE, flags, open("/mapped"), 0);
            MemoryFunctions.put(new byte[] {'n', 'e', 'w'}, 3, address);

            assertThat(Files.readString(file)).isEqualTo(content);
        });
    }

    @Test
    void fprintfWritesToAFile() {
        run(_ -> {
            long stream = StreamFunctions.fopen(MemoryFunctions.copy("/log"), MemoryFunctions.copy("w"));

            assertThat(
                    StreamFunctions.fprintf(stream, MemoryFunctions.copy("%s %03d %d %ld%%"), MemoryFunctions.copy("a"),
                            7, 8, 9))
                    .isEqualTo(10);
            assertThat(Files.readString(Path.of("/log"))).isEqualTo("a 007 8 9%");
            assertThat(StreamFunctions.ferror(stream)).isZero();
            StreamFunctions.fgetc(stream);
            assertThat(StreamFunctions.ferror(stream)).as("after a read of a stream for writing").isOne();
        });
    }

    @Tag("slow")
    @Test
    void whatIsNotSimulatedFailsWithItsName() {
        run(_ -> {
            FileFunctions.fcntl(open("/a"), 37, 0);
            assertThat(failure()).contains("[fcntl(37)], which is not simulated");
            FileFunctions.fcntl(PathFunctions.open(MemoryFunctions.copy("/a"), OpenFlags.O_APPEND, 0), 4, 0);
            assertThat(failure()).contains("[fcntl(F_SETFL, O_APPEND)]");
            StreamFunctions.printf(MemoryFunctions.copy("%f"), 0, 0, 0, 0);
            assertThat(failure()).contains("[printf with the format %f]");
            ConditionFunctions.syscall(202, struct(0), 3, 0, 0);
            assertThat(failure()).contains("[futex operation 3]");
        });
    }
}

package dev.detsim.tests.natives;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.detsim.EscapeError;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Calls of the C library through the foreign function API. */
@SuppressWarnings("restricted")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class ForeignCallsTest {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final int O_APPEND = 0x400;
    private static final int O_DSYNC = 0x1000;
    private static final int O_DIRECT = 0x4000;
    private static final int O_DIRECTORY = 0x10000;
    private static final int F_GETFL = 3;
    private static final int F_SETFL = 4;

    private static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type, options);
    }

    /** Calls a function that returns an {@code int}. */
    private static int call(String name, Object... arguments) {
        MemoryLayout[] layouts = List.of(arguments).stream()
                .map(value -> value instanceof Integer ? JAVA_INT : value instanceof Long ? JAVA_LONG : ADDRESS)
                .toArray(MemoryLayout[]::new);
        try {
            return (int) function(name, FunctionDescriptor.of(JAVA_INT, layouts)).invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static void sync(Path directory) {
        int descriptor = call("open", Arena.ofAuto().allocateFrom(directory.toString()), O_DIRECTORY);
        assertThat(List.of(call("fsync", descriptor), call("close", descriptor))).containsOnly(0);
    }

    @TwinTest(seeds = 2)
    void aProcessAsksAboutItself(Seen seen) throws Throwable {
        seen.answer(call("getpagesize") + " " + call("sysconf", 30));
        assertThat((long) call("getpid")).isEqualTo(ProcessHandle.current().pid());
        MemorySegment limits = Arena.ofAuto().allocate(JAVA_LONG, 2);
        seen.answer(call("getrlimit", 7, limits) + " " + (limits.get(JAVA_LONG, 0) != 0));
        seen.answer(call("posix_madvise", Arena.ofAuto().allocate(4096, 4096), 4096L, 1));
        seen.answer((double) function("cos", FunctionDescriptor.of(JAVA_DOUBLE, JAVA_DOUBLE)).invokeExact(0.0));
        MemorySegment named = SymbolLookup.libraryLookup("libc.so.6", Arena.global()).findOrThrow("getpagesize");
        seen.answer((int) LINKER.downcallHandle(FunctionDescriptor.of(JAVA_INT)).invokeExact(named));
    }

    @TwinTest(seeds = 2)
    void filesAreOpenedAndErrorsAreCaptured(Seen seen) throws Throwable {
        Path file = Files.writeString(Files.createTempDirectory("libc").resolve("file"), "text");
        sync(file.resolveSibling(""));
        MemorySegment errno = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());
        MethodHandle open = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
                Linker.Option.captureCallState("errno"));
        seen.answer(open.invoke(errno, Arena.ofAuto().allocateFrom(file + "x"), 0) + " " + errno.get(JAVA_INT, 0));
        int descriptor = (int) open.invokeExact(errno, Arena.ofAuto().allocateFrom(file.toString()), 0);
        MemorySegment onHeap = MemorySegment.ofArray(new byte[8]);
        seen.answer(function("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG),
                Linker.Option.critical(true)).invoke(descriptor, onHeap, 8L) + " " + onHeap.get(JAVA_BYTE, 1));
        seen.answer(call("posix_fadvise", descriptor, 0L, 0L, 4) + " " + call("close", descriptor));
    }

    /** Each small call, on a file in each mode and on a closed descriptor. */
    @TwinTest(seeds = 2)
    void smallCallsAnswerAsOnLinux(Seen seen) throws Exception {
        MemorySegment page = Arena.ofAuto().allocate(8192, 4096);
        for (int flags : new int[] {0, 1, 2, 2 | O_APPEND, 1 | O_DSYNC, -1}) {
            Path file = Files.write(Files.createTempFile("libc", ""), new byte[10]);
            int fd = flags < 0 ? 9_999 : call("open", Arena.ofAuto().allocateFrom(file.toString()), flags);
            seen.answer(flags + ": " + List.of(call("fcntl", fd, F_GETFL, 0L),
                    call("fcntl", fd, F_SETFL, (long) Math.max(0, flags)), call("posix_fadvise", fd, 0L, 0L, 4),
                    call("posix_fadvise", fd, 0L, 0L, 99), call("posix_fallocate", fd, 0L, 5L), Files.size(file),
                    call("posix_fallocate", fd, 0L, 0L), call("posix_fallocate", fd, 100L, 1L << 20),
                    Files.size(file)));
        }
        seen.answer(call("write", 2, page, 0L) + " " + call("sysconf", 60) + " " + call("sysconf", 180));
        assertThat(IntStream.of(4, 85, 86, 190).map(name -> call("sysconf", name))).allMatch(value -> value > 0);
    }

    /** File systems that keep their files in memory accept any alignment. */
    @TwinTest(seeds = 2)
    void directTransfersMustBeAligned(Seen seen) throws Exception {
        MemorySegment page = Arena.ofAuto().allocate(8192, 4096);
        Path file = Files.createTempFile("libc", "");
        assumeFalse(Files.getFileStore(file).type().equals("tmpfs"));
        for (boolean isSetLater : new boolean[] {false, true}) {
            int fd = call("open", Arena.ofAuto().allocateFrom(file.toString()), isSetLater ? 2 : 2 | O_DIRECT);
            seen.answer(List.of(isSetLater ? call("fcntl", fd, F_SETFL, (long) O_DIRECT) : 0,
                    call("write", fd, page, 100L), call("write", fd, page, 4096L), call("pwrite", fd, page, 4096L, 1L),
                    call("pread", fd, page, 100L, 0L), call("pread", fd, page.asSlice(1), 4096L, 0L),
                    call("pread", fd, page, 4096L, 0L), call("fcntl", fd, F_SETFL, 0L), call("write", fd, page, 100L)));
        }
    }

    @TwinTest(seeds = 2)
    void aSleepUsesNoCpuTime(Seen seen) throws Exception {
        MemorySegment time = Arena.ofAuto().allocate(JAVA_LONG, 2);
        LongSupplier nanos = () -> call("clock_gettime", 3, time) + time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000
                + time.getAtIndex(JAVA_LONG, 1);
        long first = nanos.getAsLong();
        long before = nanos.getAsLong();
        seen.answer(
                call("usleep", 200_000) + " " + (before > first) + " " + (nanos.getAsLong() - before < 150_000_000));
    }

    @Test
    void aNameSurvivesAPowerFailureOnlyIfItsDirectoryWasSynced() {
        assertThat(LongStream.range(0, 20)).allMatch(seed -> Simulator.seed(seed).result(create(true)).passed())
                .anyMatch(seed -> !Simulator.seed(seed).result(create(false)).passed());
    }

    private static SimBody create(boolean syncs) {
        return sim -> {
            Path file = Path.of("/created");
            var node = sim.node("a").main(() -> Thread.sleep(60_000)).start();
            node.call(() -> {
                Files.createFile(file);
                if (syncs) {
                    sync(Path.of("/"));
                }
                return null;
            });
            node.powerOff();
            assertThat(node.start().call(() -> Files.exists(file))).isTrue();
        };
    }

    @Test
    void anUnknownFunctionIsNamedWithAnOptionThatWorks() {
        SimBody body = _ -> assertThat(call("sched_getcpu")).isNotNegative();
        assertThat(Simulator.seed(0).result(body).failure().orElseThrow()).isInstanceOf(EscapeError.class)
                .hasMessageContainingAll("(sched_getcpu)", "-Ddetsim.natives=dev.detsim.tests.natives.");
        System.setProperty("detsim.natives", "dev.detsim.tests.natives.");
        try {
            assertThat(Simulator.seed(0).result(body).failure()).isEmpty();
        } finally {
            System.clearProperty("detsim.natives");
        }
    }
}

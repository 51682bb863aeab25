package dev.detsim.tests.escape;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Native code, and memory outside the heap. */
@SuppressWarnings("restricted")
final class NativeDoors {
    private static final String LIBRARY = "/lib/x86_64-linux-gnu/libm.so.6";
    private static final MethodHandle MADE_BEFORE = function("sched_getcpu");

    private NativeDoors() {
    }

    static void add(Cases cases) {
        cases.put("system-load", sim -> missing(() -> System.load(LIBRARY)));
        cases.put("load-library", sim -> missing(() -> System.loadLibrary("m")));
        cases.put("runtime-load", sim -> missing(() -> Runtime.getRuntime().load(LIBRARY)));
        cases.put("foreign-call", sim -> (int) function("sched_getcpu").invokeExact());
        cases.put("foreign-call-of-libc", sim -> (int) function("getpid").invokeExact());
        cases.put("foreign-call-made-before", sim -> (int) MADE_BEFORE.invokeExact());
        cases.put("native-access", _ -> nativeAccess());
        cases.put("foreign-upcall", sim -> upcall());
        cases.put("foreign-library", sim -> SymbolLookup.libraryLookup("libz.so.1", Arena.global()));
        cases.put("foreign-library-file", sim -> SymbolLookup.libraryLookup(Path.of(LIBRARY), Arena.global()));
        cases.put("foreign-memory", sim -> {
            try (Arena arena = Arena.ofConfined()) {
                return arena.allocate(8).byteSize();
            }
        });
        cases.put("unsafe-memory", sim -> unsafeMemory());
        cases.put("direct-buffer", sim -> ByteBuffer.allocateDirect(8).putInt(7).flip().remaining());
        cases.put("mapped-file", sim -> {
            Path file = Files.write(Path.of("/mapped"), new byte[8]);
            try (FileChannel channel = FileChannel.open(file)) {
                return channel.map(FileChannel.MapMode.READ_ONLY, 0, 8);
            }
        });
    }

    /** What a program is told that tries to do with native code, and can do without. */
    private static String missing(Runnable load) {
        return assertThrows(UnsatisfiedLinkError.class, load::run).getMessage();
    }

    /** The JVM allows it, or {@link #MADE_BEFORE} would not be there. */
    private static boolean nativeAccess() {
        if (NativeDoors.class.getModule().isNativeAccessEnabled()) {
            throw new AssertionError("a library would call foreign functions, which are refused");
        }
        return false;
    }

    private static MethodHandle function(String name) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(),
                FunctionDescriptor.of(ValueLayout.JAVA_INT));
    }

    private static Object upcall() throws Exception {
        MethodHandle target = MethodHandles.lookup().findStatic(NativeDoors.class, "called",
                MethodType.methodType(void.class));
        return Linker.nativeLinker().upcallStub(target, FunctionDescriptor.ofVoid(), Arena.global());
    }

    /** By native code, if it could. */
    static void called() {
        throw new AssertionError("native code has called");
    }

    private static Object unsafeMemory() throws Exception {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field the = type.getDeclaredField("theUnsafe");
        the.setAccessible(true);
        long address = (long) type.getMethod("allocateMemory", long.class).invoke(the.get(null), 8L);
        type.getMethod("freeMemory", long.class).invoke(the.get(null), address);
        return address != 0;
    }
}

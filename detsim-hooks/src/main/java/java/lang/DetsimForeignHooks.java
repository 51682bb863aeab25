package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.GroupLayout;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import jdk.internal.foreign.AbstractMemorySegmentImpl;
import jdk.internal.misc.Unsafe;

/** The hooks of the foreign function API. A handle may be older than a world, so each of its calls decides whether it is simulated. */
public final class DetsimForeignHooks {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** The names of the C library's symbols that have been looked up, by address. Used in real mode, and never iterated. */
    private static final Map<Long, String> NAMES = new ConcurrentHashMap<>();

    private DetsimForeignHooks() {
    }

    /** Looks up a symbol for the default lookup. */
    public static Optional<MemorySegment> find(SymbolLookup lookup, String name) {
        DetsimMode.enterReal();
        try {
            Optional<MemorySegment> found = lookup.find(name);
            if (found.isPresent()) {
                NAMES.putIfAbsent(found.get().address(), name);
            }
            return found;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** {@code SymbolLookup.libraryLookup} by name. Returns null if the library may really be opened. */
    public static @Nullable SymbolLookup libraryLookup(String name, Arena arena) {
        DetsimLibc libc = DetsimLibc.installed;
        if (DetsimMode.inWorld() && libc != null && libc.isLibrary(name) && !DetsimNatives.isAskedByAdmitted()) {
            return Linker.nativeLinker().defaultLookup();
        }
        DetsimEscapeHooks.refused("java.lang.foreign.SymbolLookup.libraryLookup(String,Arena)");
        return null;
    }

    /** Links a function, whose address is the handle's first argument. An admitted library gets the real handle. */
    public static MethodHandle link(Object linker, FunctionDescriptor function, Object options) throws Throwable {
        DetsimMode.enterReal();
        try {
            var real = (MethodHandle) Handles.LINK.invoke(linker, function, options);
            if (DetsimNatives.isAskedByAdmitted()) {
                return real;
            }
            MethodHandle simulated = MethodHandles.insertArguments(Handles.CALL, 0, function)
                    .asCollector(Object[].class, real.type().parameterCount()).asType(real.type());
            return MethodHandles.guardWithTest(Handles.IS_REAL, real, simulated);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Initialized when the first function is linked. */
    private static final class Handles {
        static final MethodHandle LINK = DetsimMembers.special("jdk.internal.foreign.abi.AbstractLinker",
                "downcallHandle0",
                "(Ljava/lang/foreign/FunctionDescriptor;[Ljava/lang/foreign/Linker$Option;)Ljava/lang/invoke/MethodHandle;")
                .asFixedArity();
        static final MethodHandle IS_REAL = own("isReal", MethodType.methodType(boolean.class, MemorySegment.class));
        static final MethodHandle CALL =
                own("call", MethodType.methodType(Object.class, FunctionDescriptor.class, Object[].class));

        private static MethodHandle own(String name, MethodType type) {
            try {
                return MethodHandles.lookup().findStatic(DetsimForeignHooks.class, name, type);
            } catch (ReflectiveOperationException e) {
                throw new InternalError(e);
            }
        }
    }

    static boolean isReal(MemorySegment function) {
        DetsimLibc libc = DetsimLibc.installed;
        return !DetsimMode.inWorld() || (libc != null && libc.isPure(nameOf(function)))
                || DetsimNatives.isAskedByAdmitted();
    }

    private static String nameOf(MemorySegment function) {
        DetsimMode.enterReal();
        try {
            return NAMES.getOrDefault(function.address(), "");
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** The arguments are the function's address, a segment for {@code errno} if the handle captures it, and those of the function. */
    static @Nullable Object call(FunctionDescriptor function, Object[] arguments) throws Throwable {
        String name = nameOf((MemorySegment) arguments[0]);
        DetsimLibc libc = DetsimLibc.installed;
        DetsimContinuation thread = DetsimCarrier.running();
        MemoryLayout result = function.returnLayout().orElse(ValueLayout.JAVA_LONG);
        if (libc == null || thread == null || !libc.isSimulated(name) || result instanceof GroupLayout) {
            throw DetsimWorld.current().refuse("a foreign function ("
                    + (name.isEmpty() ? "java.lang.foreign.Linker.downcallHandle" : name) + ")");
        }
        int first = arguments.length - function.argumentLayouts().size();
        long[] numbers = new long[arguments.length - first];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = toNumber(arguments[first + i]);
        }
        long returned = libc.call(name, numbers);
        for (int i = 0; i < numbers.length; i++) {
            copyBack(arguments[first + i], numbers[i]);
        }
        if (first > 1) {
            ((MemorySegment) arguments[1]).set(ValueLayout.JAVA_INT_UNALIGNED, 0, thread.errno);
        }
        return toResult(returned, (ValueLayout) result);
    }

    /** A segment on the heap is copied to native memory. */
    private static long toNumber(Object argument) {
        if (!(argument instanceof AbstractMemorySegmentImpl segment)) {
            return argument instanceof Character c ? c
                    : argument instanceof Boolean flag ? flag ? 1 : 0 : ((Number) argument).longValue();
        }
        segment.sessionImpl().checkValidState();
        if (segment.isNative()) {
            return segment.address();
        }
        long copy = DetsimMemoryHooks.allocate(U, segment.byteSize() + 1);
        U.copyMemory(segment.unsafeGetBase(), segment.unsafeGetOffset(), null, copy, segment.byteSize());
        return copy;
    }

    private static void copyBack(Object argument, long copy) {
        if (argument instanceof AbstractMemorySegmentImpl segment && !segment.isNative()) {
            U.copyMemory(null, copy, segment.unsafeGetBase(), segment.unsafeGetOffset(), segment.byteSize());
            DetsimMemoryHooks.free(U, copy);
        }
    }

    private static Object toResult(long value, ValueLayout layout) {
        if (layout instanceof AddressLayout pointer) {
            return MemorySegment.ofAddress(value)
                    .reinterpret(pointer.targetLayout().isPresent() ? pointer.targetLayout().get().byteSize() : 0);
        }
        Class<?> type = layout.carrier();
        if (type == boolean.class) {
            return (byte) value != 0;
        }
        if (type == byte.class) {
            return (byte) value;
        }
        if (type == short.class) {
            return (short) value;
        }
        if (type == int.class) {
            return (int) value;
        }
        return value;
    }
}

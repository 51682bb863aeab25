package dev.detsim.natives;

import dev.detsim.core.vm.JniThread;
import dev.detsim.natives.NativeProcess.NativeThread;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;
import jdk.internal.misc.Unsafe;

/**
 * What a carrier has for C code: registers that are kept, and variables that the system has for each of its threads. Simulated threads have
 * theirs there one after the other.
 */
final class NativeCarrier {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int DEEPEST = 64;
    private final MemorySegment registers = Arena.ofAuto().allocate(DEEPEST * MachineCode.REGISTERS);
    /** Where the variables are; 0 if a library has none. */
    private final Map<SimulatedLibrary, Long> variables = new HashMap<>();

    private final long pending;
    private final long jni = Foreign.jniEnvironment();

    private NativeCarrier(DetsimCarrier carrier) {
        pending = JniThread.pendingException(carrier);
    }

    static NativeCarrier of(DetsimCarrier carrier) {
        if (carrier.natives == null) {
            DetsimMode.enterReal();
            try {
                carrier.natives = new NativeCarrier(carrier);
            } finally {
                DetsimMode.exitReal();
            }
        }
        return (NativeCarrier) carrier.natives;
    }

    /** The next call of C code keeps its registers in a place for this level. */
    void keepRegisters(int level) {
        if (level >= DEEPEST) {
            throw new StackOverflowError("native method calls are nested " + level + " levels deep");
        }
        U.putLong(MachineCode.KEPT, registers.address() + (long) level * MachineCode.REGISTERS);
        U.putLong(MachineCode.PENDING, pending);
        U.putLong(MachineCode.JNI, jni);
    }

    /** The thread begins to run C code. */
    void put(NativeThread thread, NativeProcess process) {
        for (int i = 0; i < process.libraries.size(); i++) {
            SimulatedLibrary library = process.libraries.get(i).library;
            if (thread.variables.size() == i) {
                thread.variables.add(library.firstThreadVariables());
            }
            byte[] values = thread.variables.get(i);
            long place = variables.computeIfAbsent(library, SimulatedLibrary::threadVariables);
            if (place != 0) {
                MemoryFunctions.put(values, values.length, place);
            }
        }
    }

    /** It has ended. Libraries that it has loaded meanwhile have no variables here yet. */
    void take(NativeThread thread, NativeProcess process) {
        for (int i = 0; i < thread.variables.size(); i++) {
            long place = variables.getOrDefault(process.libraries.get(i).library, 0L);
            if (place != 0) {
                MemoryFunctions.get(place, thread.variables.get(i));
            }
        }
    }
}

package dev.detsim.natives;

import dev.detsim.core.vm.SimThread;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * The libraries whose calls of the system lead into worlds. C code finds its variables at fixed addresses, so those of the process that
 * runs are put there, and those of the last one are kept; the same with the variables that each thread has. One thread at a time runs C
 * code, as {@link DetsimNativeCalls} has it.
 */
public final class SimulatedLibraries implements DetsimNativeCalls.Libraries {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final SimulatedLibraries ALL = new SimulatedLibraries();
    private final List<SimulatedLibrary> libraries = new ArrayList<>();
    private @Nullable SimulatedLibrary cpp;

    private SimulatedLibraries() {
    }

    /** Enables the simulation of native libraries. The core calls this method by name, before the first world. */
    public static void begin() {
        DetsimNativeCalls.libraries = ALL;
        DetsimLibc.installed = new JavaCalls();
    }

    /** Loads a library for C code; in real mode. */
    static SimulatedLibrary open(byte[] file) {
        synchronized (SimulatedLibraries.class) {
            SimulatedLibrary library = SimulatedLibrary.load(file, new ElfFile(file).isCpp() ? ALL.cpp() : null);
            library.checkImports();
            library.noteVariables();
            return library;
        }
    }

    @Override
    public byte[] load(byte[] file) {
        synchronized (SimulatedLibraries.class) {
            libraries.add(open(file));
            return Gateway.to(libraries.getLast().nativeMethods());
        }
    }

    /** The library of C++, which all others share. */
    private SimulatedLibrary cpp() {
        if (cpp == null) {
            cpp = SimulatedLibrary.loadCpp();
            cpp.noteVariables();
        }
        return cpp;
    }

    @Override
    public int loaded() {
        synchronized (SimulatedLibraries.class) {
            libraries.getLast().noteVariables();
            return libraries.size() - 1;
        }
    }

    @Override
    public void use(int number) {
        SimulatedLibrary library;
        synchronized (SimulatedLibraries.class) {
            library = libraries.get(number);
        }
        NativeProcess.current().use(library);
    }

    private static NativeProcess processOf(DetsimCarrier carrier) {
        return NativeProcess.of(carrier.current instanceof SimThread t ? t.process : carrier.home.process());
    }

    @Override
    public void enter(DetsimCarrier carrier, int level) {
        resume(carrier, level);
        if (level == 0) {
            NativeProcess process = processOf(carrier);
            NativeCarrier.of(carrier).put(process.thread(carrier), process);
            process.initialize();
        }
    }

    @Override
    public void resume(DetsimCarrier carrier, int level) {
        NativeCarrier.of(carrier).keepRegisters(level);
        processOf(carrier).putVariables();
    }

    @Override
    public void leave(DetsimCarrier carrier, int level) {
        if (level == 0) {
            NativeProcess process = processOf(carrier);
            NativeCarrier.of(carrier).take(process.thread(carrier), process);
            MachineCode.forgetThread();
        } else {
            NativeCarrier.of(carrier).keepRegisters(level - 1);
        }
    }

    /** Calls a function of a simulated library in the process that runs; 0 if it was left before its end, whose cause is thrown. */
    static long call(long function, long first, long second, long third) {
        try {
            DetsimNativeCalls.enter();
            try {
                return Foreign.invoke(function, first, second, third);
            } finally {
                DetsimNativeCalls.leave();
            }
        } catch (Throwable e) {
            U.throwException(e);
            return 0;
        }
    }
}

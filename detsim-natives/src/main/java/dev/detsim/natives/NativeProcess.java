package dev.detsim.natives;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a simulated process has of simulated libraries. */
final class NativeProcess {
    /** Those that it uses, in the order in which it has loaded them. */
    final List<Variables> libraries = new ArrayList<>();
    /** How many of them are initialised. */
    private int initialized;
    final Waiters waiters = new Waiters();
    /** The time that its CPU clocks show. */
    long cpuNanos;
    private final Map<Integer, NativeThread> threads = new HashMap<>();
    /** Threads by the number that C code knows, from 1 on. */
    final List<NativeThread> byId = new ArrayList<>();

    /** A library in this process. */
    static final class Variables {
        final SimulatedLibrary library;
        /** Its variables, while those of another process are in their places. */
        private final byte[] values;

        private Variables(SimulatedLibrary library) {
            this.library = library;
            values = library.first.clone();
        }
    }

    /** What C code has of a thread. */
    static final class NativeThread {
        /** The number by which C code knows it. */
        final long id;
        /** Its own variables, by library, while it runs no C code. */
        final List<byte[]> variables = new ArrayList<>();
        final Map<Integer, Long> specific = new HashMap<>();
        /** Whether it has come to its end, if C code has started it. */
        boolean hasEnded;
        /** What its function has returned. */
        long result;

        private NativeThread(long id) {
            this.id = id;
        }
    }

    static NativeProcess of(DetsimProcess process) {
        if (process.natives == null) {
            process.natives = new NativeProcess();
        }
        return (NativeProcess) process.natives;
    }

    static NativeProcess current() {
        return of(DetsimWorld.current().process());
    }

    /** The process loads a library, if it has not. */
    void use(SimulatedLibrary library) {
        if (libraries.stream().noneMatch(each -> each.library == library)) {
            if (library.cpp != null) {
                use(library.cpp);
            }
            libraries.add(new Variables(library));
        }
    }

    /** Puts its variables into their places, where those of another process may be. */
    void putVariables() {
        for (Variables each : libraries) {
            NativeProcess present = each.library.present;
            if (present != this) {
                if (present != null) {
                    present.takeVariables(each.library);
                }
                MemoryFunctions.put(each.values, each.values.length, each.library.address);
                each.library.present = this;
            }
        }
    }

    private void takeVariables(SimulatedLibrary library) {
        libraries.stream().filter(each -> each.library == library)
                .forEach(each -> MemoryFunctions.get(library.address, each.values));
    }

    /** As the dynamic linker does when a process has loaded libraries. */
    void initialize() {
        while (initialized < libraries.size()) {
            for (long each : libraries.get(initialized++).library.initializers) {
                SimulatedLibraries.call(each, 0, 0, 0);
            }
        }
    }

    /** The thread on this carrier. */
    NativeThread thread(DetsimCarrier carrier) {
        int number = carrier.current == null ? -1 : carrier.current.number;
        NativeThread known = threads.get(number);
        return known == null ? adopt(number, add()) : known;
    }

    /** A thread that C code makes. */
    NativeThread add() {
        NativeThread made = new NativeThread(byId.size() + 1);
        byId.add(made);
        return made;
    }

    /** The simulated thread of this number is that one. */
    NativeThread adopt(int number, NativeThread thread) {
        threads.put(number, thread);
        return thread;
    }
}

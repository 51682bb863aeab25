package dev.detsim.natives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Libraries that C code loads. They are simulated, too, and loaded once in a JVM, whichever process asks. */
final class LibraryFunctions {
    /** By a sum of their content. Both are used by one thread at a time, as all C code is. */
    private static final Map<Long, Integer> HANDLES = new HashMap<>();
    private static final List<SimulatedLibrary> OPEN = new ArrayList<>();

    private LibraryFunctions() {
    }

    /** 0 if there is no such file. */
    static long dlopen(long path, int flags) {
        byte[] file;
        try {
            file = path == 0 ? new byte[0] : Files.readAllBytes(Path.of(MemoryFunctions.text(path)));
        } catch (IOException notThere) {
            return 0;
        }
        if (file.length == 0) {
            return 0;
        }
        int handle;
        DetsimMode.enterReal();
        try {
            handle = HANDLES.computeIfAbsent(DetsimNatives.content(file), sum -> open(file));
        } finally {
            DetsimMode.exitReal();
        }
        NativeProcess.current().use(OPEN.get(handle - 1));
        return handle;
    }

    private static int open(byte[] file) {
        OPEN.add(SimulatedLibraries.open(file));
        return OPEN.size();
    }

    static long dlsym(long library, long name) {
        return library == 0 ? 0 : OPEN.get((int) library - 1).function(MemoryFunctions.text(name));
    }

    static int dlclose(long library) {
        return 0;
    }

    static long dlerror() {
        return MemoryFunctions.copy("there is no such library or function in this simulated process");
    }
}

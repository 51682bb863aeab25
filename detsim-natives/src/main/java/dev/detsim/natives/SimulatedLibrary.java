package dev.detsim.natives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a native library that only worlds use. What it calls of the system leads into the world. It is loaded once in a JVM, but not
 * initialised: each process does that for itself.
 */
final class SimulatedLibrary {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int RTLD_NOW = 2;
    /** Up to the class, and from the method on. */
    private static final Pattern NATIVE_METHOD =
            Pattern.compile("(Java_(?:[^_]|_[0-3]|_(?=[^_0-3]))*?_)((?:[^_]|_[0-3])+(?:__(?!1).*)?)");
    private final ElfFile file;
    private final long base;
    /** Where its variables are. */
    final long address;
    /** What they are at the start of a process. */
    final byte[] first;
    /** The functions that initialise them. */
    final List<Long> initializers = new ArrayList<>();
    /** The library of C++ that it needs; null if it is written in C. */
    final @Nullable SimulatedLibrary cpp;
    /** The process whose variables are in their places. */
    @Nullable
    NativeProcess present;

    private SimulatedLibrary(ElfFile file, long base, @Nullable SimulatedLibrary cpp) {
        this.file = file;
        this.cpp = cpp;
        this.base = base;
        for (ElfFile.Import each : file.imports()) {
            link(each);
        }
        ElfFile.Part list = file.initializers();
        for (long at = base + list.start(); at < base + list.start() + list.length(); at += Long.BYTES) {
            initializers.add(U.getLong(at));
        }
        address = base + file.variables.start();
        first = new byte[(int) file.variables.length()];
    }

    /** Every process begins with what the variables are now. */
    void noteVariables() {
        MemoryFunctions.get(address, first);
    }

    /** Adds a notice to the sweep's summary for each imported function that is not simulated, unless the tested versions import it too. */
    void checkImports() {
        file.imports().stream()
                .filter(each -> each.isFunction() && !each.isOwn() && U.getLong(base + each.place()) != 0)
                .map(ElfFile.Import::name).filter(SystemFunctions::isUnexpected)
                .forEach(name -> DetsimClasses.gaps
                        .add("a native library imports functions that are not simulated: %s. A call"
                                + " of one fails the run. Use a version of the library that detsim was tested with\n"
                                + name));
    }

    private void link(ElfFile.Import each) {
        long place = base + each.place();
        long real = U.getLong(place);
        long function = real == 0 ? 0 : SystemFunctions.address(each, real);
        if (function != 0) {
            U.putLong(place, function);
        }
    }

    /** Loads a library, which may need that of C++; to be called in real mode. */
    static SimulatedLibrary load(byte[] content, @Nullable SimulatedLibrary cpp) {
        ElfFile file = new ElfFile(content);
        return new SimulatedLibrary(file, open(file.forWorlds()), cpp);
    }

    /** The library of C++ on this machine. */
    static SimulatedLibrary loadCpp() {
        dlopen("libstdc++.so.6");
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/maps"))) {
                if (line.contains("/libstdc++.so")) {
                    return load(Files.readAllBytes(Path.of(line.substring(line.indexOf('/')))), null);
                }
            }
        } catch (IOException e) {
            throw new UnsatisfiedLinkError("cannot read the C++ standard library: " + e);
        }
        throw new UnsatisfiedLinkError(
                "the native library needs libstdc++.so.6: install it on this machine");
    }

    private static long dlopen(String path) {
        long text = MemoryFunctions.keep(path);
        long handle = Foreign.callReal("dlopen", text, RTLD_NOW);
        U.freeMemory(text);
        return handle;
    }

    private static long open(byte[] file) {
        try {
            Path copy = Files.createTempFile("detsim", ".so").toRealPath(); // the kernel lists real paths
            try {
                Files.write(copy, file);
                if (dlopen(copy.toString()) == 0) {
                    throw new UnsatisfiedLinkError(MemoryFunctions.text(Foreign.callReal("dlerror")));
                }
                return base(copy.toString());
            } finally {
                Files.delete(copy);
            }
        } catch (IOException e) {
            throw new UnsatisfiedLinkError("cannot copy a native library for the simulation: " + e);
        }
    }

    private static long base(String path) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/maps"))) {
            if (line.endsWith(path)) {
                return Long.parseLong(line.substring(0, line.indexOf('-')), 16);
            }
        }
        throw new UnsatisfiedLinkError("cannot find the library [" + path + "] in /proc/self/maps");
    }

    /** The native methods that it has, as functions in memory under the names that {@code DetsimNativeCalls} describes. */
    List<ElfFile.Export> nativeMethods() {
        List<ElfFile.Export> found = new ArrayList<>();
        for (ElfFile.Export each : file.exports("J")) {
            String name = each.name();
            if (name.equals("JNI_OnLoad")) {
                found.add(new ElfFile.Export(name, base + each.address()));
            } else if (name.startsWith("Java_")) {
                found.add(new ElfFile.Export(forWorlds(name), base + each.address()));
            }
        }
        return found;
    }

    /** The address of one of its functions; 0 if it has none of this name. */
    long function(String name) {
        return file.exports(name).stream().filter(each -> each.name().equals(name)).findFirst()
                .map(each -> base + each.address()).orElse(0L);
    }

    /** In such names, {@code _1} is an underscore, and a signature may follow after two. */
    private static String forWorlds(String name) {
        Matcher parts = NATIVE_METHOD.matcher(name);
        if (!parts.matches()) {
            throw new UnsatisfiedLinkError("[" + name + "] is not the name of a native method");
        }
        return parts.group(1) + "detsim_00024world_00024" + parts.group(2);
    }

    /** The variables of the calling system thread: their address, and 0 if there are none. */
    long threadVariables() {
        return file.threadModule() == 0 ? 0
                : Foreign.threadVariables(U.getLong(base + file.threadModule()));
    }

    /** What they are at first. */
    byte[] firstThreadVariables() {
        return file.threadVariables.clone();
    }
}

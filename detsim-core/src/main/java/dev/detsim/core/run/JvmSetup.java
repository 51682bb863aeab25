package dev.detsim.core.run;

import dev.detsim.core.vm.InliningLimits;
import dev.detsim.core.vm.StackProbe;
import java.lang.reflect.Field;
import java.util.List;
import java.util.logging.Logger;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** Prepares a JVM before its first world, once, so that the first world is like the second. */
final class JvmSetup {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** The number of processors that the JDK's spin loops assume. */
    private static final int PROCESSORS = 4;
    /** {@code Phaser.SPINS_PER_ARRIVAL} where there is more than one processor. */
    private static final int SPINS = 1 << 8;
    /** Classes whose initialisers draw random numbers, read the clock, start threads or open devices. */
    private static final List<String> INITIALIZED_FIRST = List.of("java.util.concurrent.ThreadLocalRandom",
            "java.util.SplittableRandom", "java.util.Random", "java.lang.Math$RandomNumberGeneratorHolder",
            "java.lang.StrictMath$RandomNumberGeneratorHolder", "java.util.UUID$Holder",
            "sun.security.provider.NativePRNG",
            "sun.security.provider.NativePRNG$Blocking", "java.io.File$TempDirectory",
            "java.nio.file.TempFileHelper", "sun.security.jca.JCAUtil$CachedSecureRandomHolder",
            "java.util.concurrent.ForkJoinPool", "java.util.concurrent.CompletableFuture", "java.lang.VirtualThread",
            "java.util.concurrent.Executors", "java.util.concurrent.Executors$DefaultThreadFactory", "java.util.Timer",
            "java.lang.ThreadBuilders", "java.util.concurrent.Exchanger", "java.util.concurrent.Phaser",
            "java.util.concurrent.ConcurrentHashMap", "java.util.concurrent.atomic.Striped64", "java.net.InetAddress",
            "java.util.concurrent.ScheduledThreadPoolExecutor", "java.util.concurrent.SubmissionPublisher",
            "java.util.concurrent.LinkedTransferQueue", "java.util.concurrent.LinkedTransferQueue$DualNode",
            "java.util.stream.AbstractTask", "java.net.Socket",
            "java.net.ServerSocket", "java.nio.channels.FileChannel", "sun.nio.ch.FileChannelImpl",
            "java.util.random.RandomGeneratorFactory",
            "jdk.internal.ref.CleanerFactory", "java.lang.ProcessHandleImpl", "java.lang.ProcessEnvironment",
            "java.lang.ApplicationShutdownHooks", "jdk.internal.vm.ThreadContainers",
            "jdk.internal.random.L32X64MixRandom", "jdk.internal.random.L128X256MixRandom",
            "jdk.internal.random.Xoshiro256PlusPlus", "sun.util.calendar.ZoneInfoFile");

    /** Reflection stands on method handles, which find the simulation, unless this property is set for tests of the JDK. */
    private static final String NATIVE_ACCESSORS = "jdk.reflect.useNativeAccessorOnly";
    /** The milliseconds for which an unused soft reference survives, for each free megabyte of the heap. */
    private static final String SOFT_REFERENCE_AGE = "SoftRefLRUPolicyMSPerMB";

    /** The entry point of the optional module detsim-natives. */
    private static final String NATIVE_LIBRARIES = "dev.detsim.natives.SimulatedLibraries";
    /** Asked once: the VM has many flags. */
    private static final boolean LOCKS_ON_STACK = DetsimVm.number("LockingMode") == 1;

    private JvmSetup() {
    }

    static {
        DetsimStartup.completion.run();
        INITIALIZED_FIRST.forEach(JvmSetup::initialize);
        createConsoleHandler();
        DetsimOldObjects.nameAll();
        NativeMemory.keepBooks();
        installNativeLibraries();
        write("java.util.concurrent.atomic.Striped64", "NCPU", PROCESSORS);
        write("java.util.concurrent.ConcurrentHashMap", "NCPU", PROCESSORS);
        write("java.util.concurrent.Phaser", "NCPU", PROCESSORS);
        write("java.util.concurrent.LinkedTransferQueue$DualNode", "isUniprocessor", false);
        write("java.util.concurrent.Phaser", "SPINS_PER_ARRIVAL", SPINS);
        if (!DetsimVm.setFlag("OmitStackTraceInFastThrow", false)) {
            throw new IllegalStateException("this VM has no flag OmitStackTraceInFastThrow: detsim needs HotSpot");
        }
        InliningLimits.begin();
        DetsimStack.install(StackProbe::define);
        DetsimAccessPoints.warmUp();
        // Linking a method handle hashes a locked class, which detsim cannot do with stack locks. Such a JVM is refused anyway.
        if (!LOCKS_ON_STACK) {
            DetsimObserver.install();
        }
        WorldSurroundings.install();
    }

    /**
     * The JDK's own loggers would otherwise create their handler in the first world that logs, and keep that world's stream. Setting up logging
     * hashes a locked class, which detsim cannot do with stack locks. Such a JVM is refused anyway.
     */
    private static void createConsoleHandler() {
        if (!LOCKS_ON_STACK) {
            Logger.getLogger("").getHandlers();
        }
    }

    /** Enables the simulation of native stores, if detsim-natives is on the class path. */
    private static void installNativeLibraries() {
        try {
            Class.forName(NATIVE_LIBRARIES).getMethod("begin").invoke(null);
        } catch (ClassNotFoundException e) {
            // DetsimNatives names the missing module if a simulation loads a native store.
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot initialize [" + NATIVE_LIBRARIES + "]", e);
        }
    }

    /** Collects all objects that only soft references keep alive. The JDK's caches of method handles and reflection are such references. */
    static void clearSoftReferences() {
        int usual = DetsimVm.number(SOFT_REFERENCE_AGE);
        DetsimVm.setNumber(SOFT_REFERENCE_AGE, 0);
        System.gc();
        DetsimVm.setNumber(SOFT_REFERENCE_AGE, usual);
    }

    /** Prepares the JVM, once. Refuses to go on in one that cannot be trusted. */
    static void prepare() {
        IllegalStateException broken = broken();
        if (broken != null) {
            throw broken;
        }
        if (Boolean.getBoolean(NATIVE_ACCESSORS)) {
            throw new IllegalStateException("[" + NATIVE_ACCESSORS
                    + "] is true in this JVM, so reflective calls would bypass the simulation and reach the real"
                    + " clock, for example. Start the JVM without this property");
        }
        if (LOCKS_ON_STACK) {
            throw new IllegalStateException("this JVM runs with -XX:LockingMode=1, which pins virtual threads in"
                    + " synchronized blocks. Start the JVM without this option");
        }
    }

    /**
     * Why no run of this JVM can be trusted, or null. The JVM swallows what goes wrong while a class is rewritten and takes
     * the class as it was, so each world asks when it begins and when it ends.
     */
    static @Nullable IllegalStateException broken() {
        String failure = DetsimStartup.failure;
        return failure == null ? null : new IllegalStateException(
                "the detsim agent failed to instrument a class, so no simulation can run: " + failure);
    }

    private static void initialize(String name) {
        try {
            Class.forName(name, true, null);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this JDK has no class [" + name + "]: run the tests with JDK 25", e);
        }
    }

    private static void write(String type, String name, int value) {
        Field field = field(type, name);
        U.putInt(U.staticFieldBase(field), U.staticFieldOffset(field), value);
    }

    private static void write(String type, String name, boolean value) {
        Field field = field(type, name);
        U.putBoolean(U.staticFieldBase(field), U.staticFieldOffset(field), value);
    }

    private static Field field(String type, String name) {
        try {
            return Class.forName(type, false, null).getDeclaredField(name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "this JDK has no field [" + type + "." + name + "]: run the tests with JDK 25",
                    e);
        }
    }
}

package dev.detsim.natives;

import static dev.detsim.natives.NativeErrno.fail;

import jdk.internal.misc.Unsafe;

/** What C code asks about its process, and what a world has not: other threads of C, and more libraries. */
final class ProcessFunctions {
    private static final int PR_SET_VMA = 0x53564d41;
    private static final int USER = 1000;
    private static final int EINVAL = 22;
    private static final int ENAMETOOLONG = 36;
    private static final int UTSNAME_TEXT = 65;
    private static final int PAGE = 4096;
    private static final int TICKS_PER_SECOND = 100;
    // Names of sysconf(3).
    private static final int SC_CLK_TCK = 2;
    private static final int SC_OPEN_MAX = 4;
    private static final int SC_PAGESIZE = 30;
    private static final int SC_IOV_MAX = 60;
    private static final int SC_NPROCESSORS_CONF = 83;
    private static final int SC_NPROCESSORS_ONLN = 84;
    private static final int SC_PHYS_PAGES = 85;
    private static final int SC_AVPHYS_PAGES = 86;
    private static final int SC_HOST_NAME_MAX = 180;
    private static final int SC_LEVEL1_DCACHE_LINESIZE = 190;
    private static final int MOST_BUFFERS = 1024;
    private static final int CACHE_LINE = 64;
    /** Stands for the management bean, which reports the same machine. */
    private static final Object MACHINE = new Object();
    private static final Unsafe U = Unsafe.getUnsafe();

    private ProcessFunctions() {
    }

    static long errnoLocation() {
        return NativeErrno.ADDRESS;
    }

    static int getpid() {
        return (int) DetsimWorld.current().process().pid();
    }

    static int geteuid() {
        return USER;
    }

    static int getuid() {
        return USER;
    }

    static int getgid() {
        return USER;
    }

    static int getegid() {
        return USER;
    }

    static int getpagesize() {
        return PAGE;
    }

    static long getenv(long name) {
        String value = System.getenv(MemoryFunctions.text(name));
        if (value == null) {
            return 0;
        }
        return MemoryFunctions.copy(value);
    }

    /** A node is never a set-user-ID process. GCC 16's C++ library calls this while it loads. */
    static long secureGetenv(long name) {
        return getenv(name);
    }

    /** What is to be done when the process ends is not done: its memory is gone by then. */
    static int cxaAtexit(long function, long argument, long library) {
        return 0;
    }

    static int cxaThreadAtexitImpl(long function, long argument, long library) {
        return 0;
    }

    static int cxaThreadAtexit(long function, long argument, long library) {
        return cxaThreadAtexitImpl(function, argument, library);
    }

    /** Naming a memory region fails as on a kernel that was built without that feature. No other option is simulated. */
    static int prctl(int option) {
        return option == PR_SET_VMA ? fail(EINVAL) : SystemFunctions.unknown("prctl(" + option + ")");
    }

    static int gethostname(long to, long size) {
        return MemoryFunctions.putText(DetsimWorld.current().process().hostName(), to, size) ? 0 : fail(ENAMETOOLONG);
    }

    /** A {@code struct utsname}: six texts of 65 bytes. */
    static int uname(long to) {
        String[] texts = {"Linux", DetsimWorld.current().process().hostName(), "6.1.0", "", "x86_64", ""};
        for (int i = 0; i < texts.length; i++) {
            MemoryFunctions.putText(texts[i], to + (long) i * UTSNAME_TEXT, UTSNAME_TEXT);
        }
        return 0;
    }

    /** There is no limit. */
    static int getrlimit(int resource, long to) {
        U.putLong(to, -1);
        U.putLong(to + Long.BYTES, -1);
        return 0;
    }

    /** A process may lower its limits, but the simulation does not enforce that, so only "no limit" can be set. */
    static int setrlimit(int resource, long limits) {
        return U.getLong(limits) == -1 ? 0 : SystemFunctions.unknown("setrlimit with a finite limit");
    }

    static long sysconf(int name) {
        return switch (name) {
            case SC_CLK_TCK -> TICKS_PER_SECOND;
            case SC_PAGESIZE -> PAGE;
            case SC_NPROCESSORS_CONF, SC_NPROCESSORS_ONLN -> Runtime.getRuntime().availableProcessors();
            case SC_OPEN_MAX -> DetsimManagementHooks.mostDescriptors(MACHINE);
            case SC_PHYS_PAGES -> DetsimManagementHooks.machineMemory(MACHINE) / PAGE;
            case SC_AVPHYS_PAGES -> DetsimManagementHooks.freeMachineMemory(MACHINE) / PAGE;
            case SC_IOV_MAX -> MOST_BUFFERS;
            case SC_HOST_NAME_MAX -> UTSNAME_TEXT - 1;
            case SC_LEVEL1_DCACHE_LINESIZE -> CACHE_LINE;
            default -> -1;
        };
    }

    /** The thread goes no further; the world, and what else is in this JVM, does. */
    static int abort() {
        return SystemFunctions.failed(new InternalError("native code called abort()"));
    }

    static int assertFail(long assertion, long file, int line, long function) {
        return SystemFunctions.failed(new AssertionError(MemoryFunctions.text(assertion)));
    }

    /** Of {@code std::random_device}. */
    static int random() {
        return (int) DetsimWorld.current().draw(DetsimRandom.SECURE);
    }

    /** C++ asks whether standard output is a terminal. */
    static int isatty(int fd) {
        return 0;
    }
}

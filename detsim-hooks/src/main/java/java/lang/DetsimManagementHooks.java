package java.lang;

/**
 * The hooks of management beans that describe the machine and the JVM, which all worlds share. They answer "not known"
 * in the way that the specification has for it, or else with a constant.
 */
public final class DetsimManagementHooks {
    private static final int CLASSES = 10_000;
    private static final long MACHINE = 4L << 30;
    private static final int MOST_DESCRIPTORS = 1 << 20;
    /** The limit of {@code ForkJoinPool.setParallelism}. */
    private static final int MAX_PARALLELISM = 0x7fff;
    /** The immutable description of the VM's diagnostic commands; null until it is first requested. */
    private static volatile Object commands;

    private DetsimManagementHooks() {
    }

    /** A time or an amount that is not measured. */
    public static long unknown(Object bean) {
        return -1;
    }

    /** A share of the processors' time that is not measured. */
    public static double unknownLoad(Object bean) {
        return -1;
    }

    /** A number of threads that is not known. */
    public static int unknownCount(Object bean) {
        return -1;
    }

    /** {@code Unsafe.getLoadAverage}: how many averages there are. */
    public static int loadAverage(Object unsafe, double[] averages, int count) {
        return -1;
    }

    /** A number of things that do not exist. */
    public static long none(Object bean) {
        return 0;
    }

    /** The same as an {@code int}. */
    public static int noObjects(Object bean) {
        return 0;
    }

    /** Something that is not supported, or not switched on. */
    public static boolean no(Object bean) {
        return false;
    }

    /** A switch that switches nothing. */
    public static void ignoreSwitch(Object bean, boolean on) {
    }

    /** A number of processors that stays. */
    public static void ignoreNumber(Object bean, int number) {
        if (number < 1 || number > MAX_PARALLELISM) {
            throw new IllegalArgumentException();
        }
    }

    // machine and JVM

    /** {@code OperatingSystemMXBean.getAvailableProcessors}, and how many carriers virtual threads have. */
    public static int processors(Object bean) {
        return DetsimWorld.current().runtime.availableProcessors();
    }

    /** {@code getTotalMemorySize}. */
    public static long machineMemory(Object bean) {
        return MACHINE;
    }

    /** {@code getFreeMemorySize}. */
    public static long freeMachineMemory(Object bean) {
        return MACHINE / 2;
    }

    /** {@code getOpenFileDescriptorCount}. */
    public static long descriptors(Object bean) {
        return beans().descriptors();
    }

    /** {@code getMaxFileDescriptorCount}. */
    public static long mostDescriptors(Object bean) {
        return MOST_DESCRIPTORS;
    }

    /** {@code getLoadedClassCount}. */
    public static int classes(Object bean) {
        return CLASSES;
    }

    /** {@code getTotalLoadedClassCount}. */
    public static long allClasses(Object bean) {
        return CLASSES;
    }

    // memory

    private static DetsimBeans beans() {
        return DetsimWorld.current().runtime.beans();
    }

    /** {@code MemoryImpl.getMemoryManagers}. */
    public static Object memoryManagers() {
        return beans().memoryManagers();
    }

    /** {@code MemoryImpl.getMemoryPools}. */
    public static Object memoryPools() {
        return beans().memoryPools();
    }

    /** {@code MemoryMXBean.getHeapMemoryUsage}. */
    public static Object heap(Object bean) {
        return beans().memoryUsage(true);
    }

    /** {@code MemoryMXBean.getNonHeapMemoryUsage}. */
    public static Object otherMemory(Object bean) {
        return beans().memoryUsage(false);
    }

    /** After {@code HotSpotDiagnosticMXBean.getVMOption}. */
    public static Object vmOption(Object real) {
        return DetsimMode.inWorld() ? beans().vmOption(real) : real;
    }

    /** Entry of {@code DiagnosticCommandImpl.getMBeanInfo}. Null lets the JDK's method run. */
    public static Object cachedCommands(Object bean) {
        return DetsimMode.inWorld() ? commands : null;
    }

    /** Result of the same method. */
    public static Object cacheCommands(Object info) {
        commands = info;
        return info;
    }

    // notifications: none ever comes, so nobody need be remembered

    /** {@code addNotificationListener}. */
    public static void listen(Object emitter, Object listener, Object filter, Object handback) {
        if (listener == null) {
            throw new IllegalArgumentException("Listener can't be null");
        }
    }

    /** {@code removeNotificationListener(listener)}. */
    public static void ignore(Object emitter, Object listener) {
    }

    /** {@code removeNotificationListener(listener, filter, handback)}. */
    public static void ignoreOne(Object emitter, Object listener, Object filter, Object handback) {
    }
}

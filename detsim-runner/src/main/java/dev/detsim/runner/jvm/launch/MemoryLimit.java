package dev.detsim.runner.jvm.launch;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns before the JVMs of a build exceed the memory of their container. The system may then kill any of them, even the one that would report it. */
public final class MemoryLimit {
    /** The megabytes that a JVM needs for the smallest simulation. */
    private static final long SMALLEST_JVM = 128;
    /** The build tool, its test JVM, and the new child. */
    private static final int OTHER_JVMS = 3;
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private MemoryLimit() {
    }

    /** Prints a warning if one more JVM is unlikely to fit. It prints only one in each JVM. */
    public static void checkBeforeLaunch() {
        if (!HAS_WARNED.get() && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            var memory = ManagementFactory.getMemoryMXBean();
            long own = memory.getHeapMemoryUsage().getUsed() + memory.getNonHeapMemoryUsage().getCommitted();
            warning(system.getTotalMemorySize() >> 20, own >> 20, ProcessHandle.current().children().count())
                    .filter(text -> !HAS_WARNED.getAndSet(true)).ifPresent(System.err::println);
        }
    }

    /** Returns the warning for a limit and for this JVM's own use, both in megabytes. */
    static Optional<String> warning(long limit, long own, long children) {
        long needed = Math.max(SMALLEST_JVM, own) + (children + OTHER_JVMS - 1) * SMALLEST_JVM;
        return needed <= limit ? Optional.empty()
                : Optional.of(("detsim: this machine or container has %d MB of memory, and the build's %d JVMs need at"
                        + " least %d MB, so the system may kill one of them. Raise the limit, lower detsim.forks or"
                        + " detsim.parallel, or set detsim.races=off").formatted(limit, children + OTHER_JVMS, needed));
    }
}

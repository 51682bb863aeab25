package dev.detsim.tests.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.List;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import jdk.management.VirtualThreadSchedulerMXBean;

/** The beans that describe the JVM and the machine. Their figures differ from the real ones, but obey the same rules and repeat for a seed. */
class PlatformBeansTwinsTest {
    private static void assertAscending(Seen seen, long... figures) {
        assertThat(figures).isSorted();
        seen.note(Arrays.toString(figures));
    }

    @TwinTest(seeds = 1)
    void machine(Seen seen) {
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        assertThat(system.getAvailableProcessors()).isEqualTo(Runtime.getRuntime().availableProcessors());
        assertAscending(seen, 1, system.getTotalMemorySize());
        // In a container, the JDK derives these figures from several readings, so they can be inconsistent.
        seen.note(List.of(system.getFreeMemorySize(), system.getFreeSwapSpaceSize(), system.getTotalSwapSpaceSize(),
                system.getCpuLoad(), system.getProcessCpuLoad()));
        assertAscending(seen, -1, system.getCommittedVirtualMemorySize());
        if (system instanceof UnixOperatingSystemMXBean unix) {
            assertAscending(seen, 3, unix.getOpenFileDescriptorCount(), unix.getMaxFileDescriptorCount());
        }
        seen.note(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    @TwinTest(seeds = 1)
    @SuppressWarnings("deprecation")
    void memory(Seen seen) {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        MemoryUsage usage = memory.getNonHeapMemoryUsage();
        assertAscending(seen, 1, usage.getUsed(), usage.getCommitted());
        assertAscending(seen, 0, memory.getObjectPendingFinalizationCount());
        memory.setVerbose(false);
        seen.answer(memory.isVerbose());
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            seen.answer(pool.getName());
            assertAscending(seen, 0, pool.getTotalCapacity());
            assertAscending(seen, -1, pool.getMemoryUsed());
        }
    }

    @TwinTest(seeds = 1)
    void listeners(Seen seen) {
        NotificationEmitter memory = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
        NotificationListener listener = (notification, _) -> seen.answer(notification);
        seen.outcome(() -> memory.addNotificationListener(null, null, null));
        memory.addNotificationListener(listener, null, "first");
        memory.addNotificationListener(listener, null, "second");
        seen.outcome(() -> memory.removeNotificationListener(listener, null, "first"));
        seen.outcome(() -> memory.removeNotificationListener(listener));
    }

    @TwinTest(seeds = 1)
    void classes(Seen seen) {
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        assertAscending(seen, 1, classes.getLoadedClassCount(), classes.getTotalLoadedClassCount());
        assertAscending(seen, 0, classes.getUnloadedClassCount(), classes.getTotalLoadedClassCount());
        classes.setVerbose(false);
        seen.answer(classes.isVerbose());
    }

    @TwinTest(seeds = 1)
    void threads(Seen seen) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        seen.outcome(() -> threads.setThreadCpuTimeEnabled(true));
        seen.outcome(() -> threads.setThreadAllocatedMemoryEnabled(true));
        seen.note(threads.isThreadContentionMonitoringSupported());
        threads.resetPeakThreadCount();
        assertAscending(seen, 1, threads.getThreadCount(), threads.getPeakThreadCount());
        long[] self = {Thread.currentThread().threadId()};
        ThreadInfo info = threads.getThreadInfo(self, true, true, 1)[0];
        seen.answer(info.getThreadName() + " " + info.getThreadState() + " " + info.getStackTrace().length);
        seen.outcome(() -> threads.getThreadInfo(self, true, true, -1));
    }

    @TwinTest(seeds = 1)
    void virtualThreadScheduler(Seen seen) {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        assertThat(scheduler.getParallelism()).isEqualTo(Runtime.getRuntime().availableProcessors());
        assertAscending(seen, -1, scheduler.getPoolSize());
        assertAscending(seen, -1, scheduler.getMountedVirtualThreadCount());
        assertAscending(seen, -1, scheduler.getQueuedVirtualThreadCount());
        for (int parallelism : new int[] {scheduler.getParallelism(), 0, 32_768}) {
            seen.outcome(() -> scheduler.setParallelism(parallelism));
        }
    }

    @TwinTest(seeds = 1)
    void ownProcess(Seen seen) {
        seen.outcome(() -> ProcessHandle.current().destroy());
        seen.outcome(() -> ProcessHandle.current().destroyForcibly());
        seen.answer(new ProcessBuilder().environment().equals(System.getenv()));
    }
}

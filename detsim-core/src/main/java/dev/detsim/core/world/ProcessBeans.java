package dev.detsim.core.world;

import com.sun.management.VMOption;
import dev.detsim.core.management.MemoryBeans;
import dev.detsim.core.management.VmOptions;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.vm.LockGraph;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Snapshot;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/** The answers of the management beans about one process. */
final class ProcessBeans implements DetsimBeans {
    /** Where a thread begins to ask. */
    private static final String ASKING = "java.lang.DetsimThreadBeanHooks";
    private final Threads threads;
    private final SimProcess process;

    ProcessBeans(Threads threads, SimProcess process) {
        this.threads = threads;
        this.process = process;
    }

    @Override
    public long started() {
        return process.platformThreads().started();
    }

    @Override
    public int peak() {
        return process.platformThreads().peak();
    }

    @Override
    public void resetPeak() {
        process.platformThreads().resetPeak();
    }

    @Override
    public int descriptors() {
        return process.files().count();
    }

    @Override
    public Object memoryManagers() {
        return MemoryBeans.managers();
    }

    @Override
    public Object memoryPools() {
        return MemoryBeans.pools();
    }

    @Override
    public Object memoryUsage(boolean heap) {
        return MemoryBeans.usage(heap);
    }

    @Override
    public Object vmOption(Object real) {
        return VmOptions.seen((VMOption) real);
    }

    @Override
    public Thread[] deadlocked(boolean synchronizers) {
        return RealMode
                .get(() -> graph().deadlocked(lock -> synchronizers || !(lock instanceof AbstractOwnableSynchronizer))
                        .stream().filter(t -> t.process == process && t.facade() != null).map(SimThread::facade)
                        .toArray(Thread[]::new));
    }

    @Override
    public DetsimThreadStatus[] statuses(Thread[] threads) {
        return RealMode.get(() -> {
            LockGraph graph = graph();
            return Arrays.stream(threads).map(t -> status(graph, t)).toArray(DetsimThreadStatus[]::new);
        });
    }

    private LockGraph graph() {
        return new LockGraph(threads.list());
    }

    private @Nullable DetsimThreadStatus status(LockGraph graph, @Nullable Thread facade) {
        return graph.snapshots().entrySet().stream().filter(e -> facade != null && e.getKey().facade() == facade)
                .map(e -> status(graph, e.getValue(), stateOf(e.getKey()))).findFirst().orElse(null);
    }

    /** Real mode marks the calling thread as pinned, which the JDK reports as waiting. */
    private Thread.State stateOf(SimThread thread) {
        return thread == threads.running() ? Thread.State.RUNNABLE : DetsimThreads.stateOf(thread);
    }

    /** Frames of ours are left out, and those above them if the thread asks about itself: monitors are at other depths. */
    private static DetsimThreadStatus status(LockGraph graph, Snapshot s, Thread.State state) {
        List<StackTraceElement> stack = new ArrayList<>();
        List<Object> monitors = new ArrayList<>();
        List<Integer> depths = new ArrayList<>();
        for (int i = 0; i < s.stack().length; i++) {
            for (Object monitor : s.ownedAt(i)) {
                monitors.add(monitor);
                depths.add(stack.size());
            }
            StackTraceElement frame = s.stack()[i];
            if (frame.getClassName().equals(ASKING)) {
                stack.clear();
            } else if (!ThreadReport.isOurs(frame)) {
                stack.add(frame);
            }
        }
        Object lock = state == Thread.State.RUNNABLE ? null : s.waitsFor();
        SimThread owner = graph.ownerOf(lock);
        return new DetsimThreadStatus(state, lock, owner == null ? null : owner.visible(),
                stack.toArray(StackTraceElement[]::new), monitors.toArray(),
                depths.stream().mapToInt(Integer::intValue).toArray());
    }
}

package dev.detsim.core.world;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.command.Commands;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.injection.Choices;
import dev.detsim.core.world.lifecycle.Nodes;
import dev.detsim.core.world.lifecycle.Processes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/** The JVM as the calling process sees it: its processors, threads, common pool, management beans and static JDK fields. */
final class ProcessRuntime extends DetsimRuntime {
    private static final String PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";
    private static final String LOGGERS = "java/util/logging/";
    private final Choices choices;
    private final Threads threads;
    private final Stepper stepper;
    private final Processes processes;
    private final Nodes nodes;
    private final EventLog events;
    private final Escapes escapes;
    private final RunLog log;
    private final LoaderWarnings loaderWarnings;
    /** The referents of the references that processes have created. */
    final Referents referents = new Referents();
    private boolean reportedProcessors;

    ProcessRuntime(Choices choices, Threads threads, Stepper stepper, Processes processes, Nodes nodes,
            EventLog events, Escapes escapes, RunLog log) {
        this.log = log;
        loaderWarnings = new LoaderWarnings(log);
        this.escapes = escapes;
        this.choices = choices;
        this.threads = threads;
        this.stepper = stepper;
        this.processes = processes;
        this.nodes = nodes;
        this.events = events;
    }

    @Override
    public int processors() {
        return choices.processorsForTiming;
    }

    /** Also records an unusual number as an event, the first time that the program sees it. */
    @Override
    public int availableProcessors() {
        int count = choices.processors.get();
        if (!reportedProcessors && count != RunPlan.USUAL_PROCESSORS) {
            reportedProcessors = true;
            events.add(Kind.PROCESS, processes.current().host().name(),
                    () -> "sees " + count + (count == 1 ? " processor" : " processors"));
        }
        return count;
    }

    @Override
    public Thread[] liveThreads() {
        return Threads.platformThreadsOf(processes.current()).toArray(Thread[]::new);
    }

    @Override
    public ForkJoinPool commonPool() {
        log.seedReads.add(SeedInput.MACHINE);
        SimProcess process = processes.current();
        if (process.pool() == null) {
            int wanted = Integer.getInteger(PARALLELISM, Math.max(1, choices.processors.get() - 1));
            var pool = DetsimPoolHooks.configured(DetsimPoolHooks.newCommonPool(Math.max(0, wanted)));
            if (process.pool() == null) { // The constructor of a factory or handler may have let another thread run.
                process.pool(pool);
            }
        }
        return process.pool();
    }

    @Override
    public boolean isInSharedInitializer() {
        SimThread thread = threads.running();
        return thread != null && thread.initializer() != null;
    }

    @Override
    public DetsimBeans beans() {
        log.seedReads.add(SeedInput.MACHINE);
        return new ProcessBeans(threads, processes.current());
    }

    /**
     * A shared class initializer sees the real fields of its own class, and the real loggers, because its class may keep a logger for all
     * worlds. It gets throwaway copies of all other fields.
     */
    @Override
    public @Nullable DetsimStaticFields ownerOf(String field) {
        SimThread thread = threads.running();
        if (thread == null || thread.initializer() == null) {
            return processes.current().fields();
        }
        boolean real = field.startsWith(LOGGERS) || thread.initializes(field.substring(0, field.lastIndexOf('.')));
        return real ? null : thread.initializer().fieldsIn(processes.current());
    }

    @Override
    public void retain(Object reference, Object referent) {
        referents.retain(processes.current(), reference, referent);
    }

    @Override
    public void keepLastReference() {
        referents.keepLast(processes.current());
    }

    @Override
    public void createdLoader(ClassLoader loader) {
        threads.loadingLocks.add(loader);
    }

    @Override
    public void beforeLoading(ClassLoader loader, Object lock) {
        SimThread thread = threads.running();
        if (thread != null) {
            threads.loadingLocks.claim(thread, loader, lock);
        }
    }

    @Override
    public void beforeDefining(ClassLoader loader) {
        SimThread thread = threads.running();
        if (thread != null) {
            loaderWarnings.defines(loader, threads.loadingLocks.holdsLockOf(loader, thread));
        }
    }

    @Override
    public long progress() {
        return stepper.progress();
    }

    @Override
    public void waitedWhileLoading(Class<?> loader) {
        loaderWarnings.waited(loader);
    }

    @Override
    public Process start(ProcessBuilder builder, boolean expectsNone) throws IOException {
        log.seedReads.add(SeedInput.IO);
        SimProcess process = processes.current();
        events.add(Kind.PROCESS, process.host().name(), () -> "runs " + String.join(" ", builder.command()));
        Process child = new Commands(List.of(process.commands(), processes.body().commands()), escapes::unknownProgram)
                .start(builder, expectsNone, new ProcessLaunch(process, threads, stepper.clock, log));
        process.addChild(child);
        return child;
    }

    @Override
    public void exit(int status, boolean runsHooks) {
        SimThread caller = requireNonNull(threads.running());
        stepper.unwinder.endIfDead(caller);
        nodes.exit(caller, status, runsHooks);
    }

    /** Creates the simulated thread for a new virtual thread of the calling process. */
    SimThread adopt(Thread vehicle, Runnable target) {
        SimThread thread = threads.adopt(vehicle, target, processes.current(), processors());
        stepper.created(thread);
        return thread;
    }

    /** Removes a thread that has ended, which may end its process. */
    void threadEnded(SimThread thread) {
        stepper.turns.ended(thread.state);
        threads.unlink(thread);
        nodes.threadEnded(thread);
        stepper.unwinder.releaseGone();
    }

    SimProcess process() {
        return processes.current();
    }
}

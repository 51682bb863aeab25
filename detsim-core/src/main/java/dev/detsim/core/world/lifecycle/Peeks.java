package dev.detsim.core.world.lifecycle;

import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Snapshot;
import dev.detsim.core.vm.Threads;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code Node.peek}: runs a function of the test with the static fields and the clock of another process, without a scheduling
 * point and without virtual time.
 */
public final class Peeks {
    private final Threads threads;
    private final Processes processes;
    /** The initial state of the classes that a process has not initialized when a function uses them. */
    private @Nullable DetsimHolderTable initialStates;
    /** The thread that is in a peek, and the name of the node; null in a condition, which has no thread. */
    private @Nullable SimThread peeking;
    private String node = "";

    Peeks(Threads threads, Processes processes) {
        this.threads = threads;
        this.processes = processes;
    }

    /** Returns the function's result; empty for null. */
    public <T> Optional<T> at(SimProcess process, Callable<T> function) {
        SimThread thread = threads.running();
        if (thread == null || thread.isPeeking) {
            return Optional.ofNullable(call(process, function));
        }
        var result = new AtomicReference<Optional<T>>();
        peeking = thread;
        node = process.host().name();
        try {
            thread.peek(() -> result.setPlain(Optional.ofNullable(call(process, function))));
        } finally {
            peeking = null;
        }
        return result.getPlain();
    }

    private <T> @Nullable T call(SimProcess process, Callable<T> function) {
        DetsimInspector before = DetsimInspector.install(new Uninitialized(process.statics()));
        try {
            return processes.spawnIn(process, () -> unchecked(process, function));
        } catch (NoStateYet _) {
            return null;
        } finally {
            DetsimInspector.install(before);
        }
    }

    private static <T> T unchecked(SimProcess process, Callable<T> function) {
        try {
            return function.call();
        } catch (RuntimeException | ProcessKilled e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("peek at node [" + process.host().name() + "] threw: " + e, e);
        }
    }

    /** Returns the error for a step that has ended inside a peek, which it can only do by waiting; otherwise null. */
    @Nullable
    IllegalStateException waitError() {
        SimThread thread = peeking;
        return thread == null ? null : RealMode.get(() -> BlockedRead.of(threads, Snapshot.of(thread.vehicle()))
                .error("peek at node [" + node + "]"));
    }

    /**
     * Keeps a peek from running a static initializer in the process, which could start threads or open sockets there before their time. Such a
     * class is initialized in the test's process instead, with static fields of its own.
     */
    private final class Uninitialized extends DetsimInspector {
        private final DetsimHolderTable process;

        Uninitialized(DetsimHolderTable process) {
            super(process, false);
            this.process = process;
        }

        @Override
        protected DetsimHolder holder(int index, DetsimHolder fresh) {
            DetsimHolder own = process.initialized(index);
            if (own != null) {
                return own;
            }
            DetsimHolderTable table = initialStates == null ? processes.body().statics().beside() : initialStates;
            initialStates = table;
            try {
                return processes.spawnIn(processes.body(), () -> {
                    table.enter();
                    return table.holder(index, fresh);
                });
            } catch (ExceptionInInitializerError | NoClassDefFoundError needsItsNode) {
                throw new NoStateYet();
            }
        }
    }

    /** Ends a peek at a class that only its own node can initialize, for example because it reads the node's configuration. */
    private static final class NoStateYet extends Error {
        private static final long serialVersionUID = 1L;

        NoStateYet() {
            super(null, null, false, false);
        }
    }
}

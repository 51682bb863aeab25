package dev.detsim.agent.start;

import dev.detsim.agent.AgentException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs some work of the agent on a thread in the system thread group, where the program does not see it. */
final class BackgroundStep<T> {
    private final FutureTask<T> task;

    private BackgroundStep(FutureTask<T> task) {
        this.task = task;
    }

    static <T> BackgroundStep<T> begin(Callable<T> step) {
        FutureTask<T> task = new FutureTask<>(step);
        Thread thread = new Thread(systemGroup(), task, "detsim-start", 0, false);
        thread.setDaemon(true);
        thread.start();
        return new BackgroundStep<>(task);
    }

    private static ThreadGroup systemGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }

    /** Waits for what came of it; an interrupt waits, too. */
    T result() {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw AgentException.of(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

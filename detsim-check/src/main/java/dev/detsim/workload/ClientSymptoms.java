package dev.detsim.workload;

import dev.detsim.core.access.WorldAccess;

/** Reports the operations of one client that throw or time out, for the record of symptoms. Until the system has answered, it may still be starting. */
final class ClientSymptoms {
    private final WorldAccess world;
    private final Tally tally;
    private final boolean isReported;
    private String kind = "";
    private boolean hasSucceeded;
    private int timeouts;

    ClientSymptoms(WorldAccess world, Tally tally, boolean isReported) {
        this.isReported = isReported;
        this.world = world;
        this.tally = tally;
    }

    void starts(Task<?, ?, ?> task) {
        int arguments = task.kind().indexOf('(');
        kind = arguments < 0 ? task.kind().replace(' ', '-') : task.kind().substring(0, arguments);
    }

    /** Returns the kind of the current task, as one word. */
    String kind() {
        return kind;
    }

    void succeeded() {
        hasSucceeded = true;
    }

    /** Returns the number of this client's timeouts so far. */
    int timeouts() {
        return timeouts;
    }

    /** Reports an exception, unless it only follows the interrupt after a timeout. */
    void threw(Exception exception, boolean hadNoEffect, int timeoutsAtStart) {
        if (isReported && timeouts == timeoutsAtStart) {
            world.operationThrew(kind, exception, hadNoEffect || !hasSucceeded);
        }
    }

    void timedOut(Thread thread) {
        timeouts++;
        if (isReported) {
            world.operationTimedOut(kind, thread, !tally.hasSuccess());
        }
    }
}

package dev.detsim.core.world.lifecycle;

import dev.detsim.UncaughtError;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.diagnostics.RunLog;
import java.util.ArrayList;
import java.util.List;

/**
 * The exceptions that ended a thread without a handler of the program. The first of them fails the run, unless it is
 * allowed.
 */
public final class Uncaught {
    private final RunLog log;
    private final EventLog events;
    private final Outcome outcome;
    private final List<Class<? extends Throwable>> allowed = new ArrayList<>();

    public Uncaught(RunLog log, EventLog events, Outcome outcome) {
        this.log = log;
        this.events = events;
        this.outcome = outcome;
    }

    /** Allows exceptions of this type and its subtypes: they are only counted. */
    public void allow(Class<? extends Throwable> type) {
        allowed.add(type);
        log.symptoms.allow(type);
    }

    public void thrown(SimThread by, Throwable exception) {
        if (by.dead) {
            return;
        }
        events.add(Kind.PROCESS, by.process.host().name(), () -> "uncaught exception: " + exception);
        if (allowed.stream().anyMatch(type -> type.isInstance(exception))) {
            log.count("allowed uncaught " + exception.getClass().getSimpleName(), 1);
        } else {
            outcome.fail(new UncaughtError(by.process.host().name(), by.name(), exception));
        }
    }
}

package dev.detsim.core.world.diagnostics;

import dev.detsim.RunResult.Verdict;
import dev.detsim.core.driver.Host;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Ending.Failed;
import dev.detsim.core.trace.LastValues;
import dev.detsim.core.trace.Moment;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Threads;
import java.util.List;
import java.util.Optional;

/** Puts the end of a run into words. */
public final class Endings {
    private final RunOptions options;
    private final Threads threads;
    private final EventLog events;
    private final Outcome outcome;
    private final TestLog tests;

    public Endings(RunOptions options, Threads threads, EventLog events, Outcome outcome, TestLog tests) {
        this.options = options;
        this.threads = threads;
        this.events = events;
        this.outcome = outcome;
        this.tests = tests;
    }

    /** To be called when the hash is known: the exception is asked for its message. */
    public Ending of(List<Host> hosts) {
        DetsimMode.enterReal();
        try {
            return new Ending(options.plan().test(), options.seed(),
                    hosts.stream().map(Host::name).toList(),
                    Optional.ofNullable(outcome.failure()).map(this::failed));
        } finally {
            DetsimMode.exitReal();
        }
    }

    private Failed failed(Throwable thrown) {
        Optional<Moment> moment = tests.verdicts(thrown).values().stream()
                .filter(verdict -> verdict.failure().filter(own -> own == thrown).isPresent()).findFirst()
                .flatMap(Verdict::moment).or(() -> outcome.momentOf(thrown));
        List<String> waiting = moment.map(Moment::waiting).orElse(outcome.blockedThreads());
        String writes = LastValues.of(moment.map(Moment::writes).orElseGet(events::lastWrites))
                .map(last -> "\n\n" + last).orElse("");
        return new Failed(moment.map(Moment::steps).orElse(outcome.state().steps()), thrown + origin(thrown) + writes
                + (waiting.isEmpty() ? "" : "\n\nBlocked threads:\n    " + String.join("\n    ", waiting)));
    }

    private String origin(Throwable thrown) {
        ClassLoader loader = threads.list().stream().findFirst()
                .map(first -> first.visible().getContextClassLoader())
                .orElseGet(Thread.currentThread()::getContextClassLoader);
        return StackFinder.origin(thrown, loader).map(line -> "\n    at " + line).orElse("");
    }
}

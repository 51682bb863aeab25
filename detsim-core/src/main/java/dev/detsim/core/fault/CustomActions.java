package dev.detsim.core.fault;

import static java.util.Objects.requireNonNull;

import dev.detsim.CustomFault;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.injection.Choices;
import dev.detsim.core.world.injection.Effects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions of custom faults. Each occurrence has a driver thread, which starts a further thread for each action, so that it can
 * abandon one that hangs. This class has no scheduling points, so its threads share their state without locks.
 */
public final class CustomActions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** The bounds of the pause before an end is repeated, in nanoseconds. It doubles each time. */
    private static final long FIRST_PAUSE = 10_000_000;
    private static final long LONGEST_PAUSE = 1_000_000_000;
    /** Maximum nanoseconds of each of the two waits for the ends. Together, they outlast the backoff after a workload's long outage. */
    private static final long LONGEST_WAIT = 150_000_000_000L;
    /** Maximum number of causes that are searched for a failed assertion. A chain can be circular. */
    private static final int MOST_CAUSES = 20;

    private final Clock clock;
    private final Choices choices;
    private final Effects effects;
    private final RunLog log;
    private final EventLog events;
    private final SimNode test;
    private final WorldAccess access;
    private final List<Occurrence> inForce = new ArrayList<>();

    /** Creates a runner whose threads belong to the node {@code test}. */
    public CustomActions(Clock clock, Choices choices, Effects effects, RunLog log, EventLog events, SimNode test,
            WorldAccess access) {
        this.clock = clock;
        this.choices = choices;
        this.effects = effects;
        this.log = log;
        this.events = events;
        this.test = test;
        this.access = access;
    }

    /** Begins a fault between two steps. {@code onFinish} runs after its last action. */
    void begin(CustomFault fault, FaultEvent event, SimNode target, Runnable onFinish) {
        log.count(CounterNames.INJECTED + event.name(), 1);
        log.fold(Kind.FAULT, event.name().hashCode() * 31L + target.host().number());
        choices.struck(event);
        effects.callSites.add(event);
        var occurrence = new Occurrence(fault, event, target);
        inForce.add(occurrence);
        occurrence.note(true);
        test.spawn("fault-driver", () -> {
            occurrence.drive();
            occurrence.note(false);
            inForce.remove(occurrence);
            onFinish.run();
            occurrence.finished.countDown();
        });
    }

    /** Ends the faults in force. An action may hang on what a fault has broken, so TCP's timeouts and an interrupt come before a second wait. */
    void finish() {
        List.copyOf(inForce).forEach(occurrence -> occurrence.ending.countDown());
        long start = clock.now();
        long wait = Math.min(LONGEST_WAIT, (access.timeLimit().toNanos() - start) / 4);
        try {
            if (!awaitAll(start + wait)) {
                var _ = access.timeOutBrokenConnections();
                List.copyOf(inForce).forEach(Occurrence::interrupt);
                if (!awaitAll(start + 2 * wait)) {
                    throw inForce.getFirst().unfinished(2 * wait);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean awaitAll(long deadline) throws InterruptedException {
        for (Occurrence occurrence : List.copyOf(inForce)) {
            var _ = occurrence.finished.await(deadline - clock.now(), TimeUnit.NANOSECONDS);
        }
        return inForce.isEmpty();
    }

    /** One fault in force. */
    private final class Occurrence {
        final CountDownLatch ending = new CountDownLatch(1);
        final CountDownLatch finished = new CountDownLatch(1);
        private final CustomFault fault;
        private final FaultEvent event;
        private final SimNode target;
        private final String text;
        private @Nullable Exception latest;
        /** The thread of the latest action. */
        private @Nullable Thread acting;

        Occurrence(CustomFault fault, FaultEvent event, SimNode target) {
            this.fault = fault;
            this.event = event;
            this.target = target;
            text = "custom fault " + fault.name();
        }

        void note(boolean begins) {
            events.add(Kind.FAULT, target.name(), null,
                    () -> new Payload.FaultChange(text, begins, Optional.empty()));
        }

        void drive() {
            access.drivesWorkload();
            try {
                if (attempt(fault.start())) {
                    log.count(CounterNames.EFFECTIVE + event.name(), 1);
                }
                if (fault.end().isPresent()) {
                    var _ = ending.await(event.duration(), TimeUnit.NANOSECONDS);
                    for (long pause = FIRST_PAUSE; !attempt(fault.end().get());) {
                        TimeUnit.NANOSECONDS.sleep(pause);
                        pause = Math.min(LONGEST_PAUSE, 2 * pause);
                    }
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException("the thread of the " + text + " was interrupted", e);
            }
        }

        /** Returns whether the action has returned normally and in time. */
        private boolean attempt(CustomFault.Action action) throws InterruptedException {
            boolean[] hasReturned = {false};
            Thread thread = requireNonNull(test.spawn(fault.name(), () -> {
                try {
                    action.run(target);
                    hasReturned[0] = true;
                } catch (Exception e) {
                    threw(e);
                } catch (AssertionError e) {
                    access.fail(e);
                }
            }).facade());
            acting = thread;
            if (!thread.join(TIMEOUT)) {
                interrupt();
            }
            return hasReturned[0];
        }

        void interrupt() {
            if (acting != null) {
                acting.interrupt();
            }
        }

        private void threw(Exception exception) {
            latest = exception;
            Stream.<Throwable>iterate(exception, cause -> cause != null, Throwable::getCause).limit(MOST_CAUSES)
                    .filter(AssertionError.class::isInstance).findFirst().ifPresent(access::fail);
            log.count(CounterNames.CUSTOM_THROWS + event.name() + " " + exception.getClass().getName(), 1);
        }

        AssertionError unfinished(long waited) {
            return new AssertionError("the custom fault [" + fault.name() + "] on [" + target.name()
                    + "] has not ended " + Durations.text(waited) + " after the other faults: expected its "
                    + (latest == null ? "action to return" : "end to return, but the last exception was " + latest),
                    latest);
        }
    }
}

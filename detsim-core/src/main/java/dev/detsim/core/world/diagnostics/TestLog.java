package dev.detsim.core.world.diagnostics;

import dev.detsim.EscapeError;
import dev.detsim.RunResult.Verdict;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Moment;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.vm.Threads;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The verdicts of a body that runs several tests in sequence. To fail the whole run, the body throws or calls {@link #endRun}. */
public final class TestLog {
    /** Null unless the search of error handling has set it. */
    public @Nullable Observer observer;

    private final Threads threads;
    private final RunLog log;
    private final Outcome outcome;
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();
    private @Nullable Running running;
    private Optional<Recording.Input> input = Optional.empty();

    private record Running(String test, Record about) {
    }

    /** Follows the tests of a run. */
    public interface Observer {
        /** Takes the ID of the test or container that runs from now on. */
        void testStarts(String id);

        /** Takes the failure of a test or container. */
        default void testFails(Throwable failure) {
        }

        /** Notes the end of a test, before the teardown of its class. It may pause the running thread. */
        default void testEnds() {
        }
    }

    /** Creates an empty log. */
    public TestLog(Threads threads, RunLog log, Outcome outcome) {
        this.log = log;
        this.threads = threads;
        this.outcome = outcome;
    }

    /** Notes the start of a test. If the run ends before the test does, the test gets the run's failure. */
    public void begin(String test, Record about) {
        if (isOpen()) {
            running = new Running(test, about);
            log.testStarts(!verdicts.isEmpty());
            DetsimCollector collector = DetsimCollector.current();
            if (collector != null) {
                collector.testStarts();
            }
            if (observer != null) {
                observer.testStarts(test);
            }
        }
    }

    /** Notes the end of a test, with its failure or null. */
    public void end(String test, @Nullable Throwable failure, Record about) {
        if (isOpen()) {
            Optional<Moment> moment = failure == null ? Optional.empty()
                    : outcome.momentOf(failure).or(() -> Optional.of(outcome.capture(failure)));
            verdicts.put(test, new Verdict(Optional.ofNullable(failure), about, moment));
            DetsimCollector collector = DetsimCollector.current();
            if (failure != null && collector != null && collector.hasHeldReferent()) {
                log.count(CounterNames.HELD_REFERENT + test, 1);
            }
            if (observer != null && failure != null && !StatedFailure.isAssumption(failure)) {
                observer.testFails(failure);
            }
            if (running != null && running.test.equals(test)) {
                log.symptoms.testEnds();
                if (observer != null) {
                    observer.testEnds();
                }
            }
            running = null;
            outcome.testEnded();
        }
    }

    /** Returns false once the run has failed: threads that are being killed report no valid verdicts. */
    private boolean isOpen() {
        return outcome.failure() == null;
    }

    /** Fails and ends the run, because the remaining tests do not matter. */
    public void endRun(Throwable why) {
        outcome.fail(why);
    }

    /** Notes the generated arguments of a property, for the failure report. */
    public void noteInput(Recording.Input generated) {
        input = Optional.of(generated);
    }

    /** Returns the generated arguments; empty if the body is not a property. */
    public Optional<Recording.Input> input() {
        return input;
    }

    /** Returns whether the run has had only one thread so far. */
    public boolean isAlone() {
        return threads.made() <= 1;
    }

    /** Returns all verdicts in the order in which the tests ended, given the run's failure or null. */
    public Map<String, Verdict> verdicts(@Nullable Throwable failure) {
        Map<String, Verdict> all = new LinkedHashMap<>(verdicts);
        if (running != null) {
            // A call that is refused during the teardown must not replace the failure before it.
            Throwable own = failure instanceof EscapeError ? outcome.testFailure().orElse(failure) : failure;
            all.put(running.test, new Verdict(Optional.ofNullable(own), running.about, outcome.momentOf(own)));
        }
        return Collections.unmodifiableMap(all);
    }
}

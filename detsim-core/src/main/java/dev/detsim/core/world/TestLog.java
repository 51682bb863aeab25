package dev.detsim.core.world;

import dev.detsim.RunResult.Verdict;
import dev.detsim.core.trace.Moment;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the body tells of its tests. If it consists of several, which run one after the other, each has a verdict. What fails the
 * run as a whole, the body throws, as any other does. What it says about a test is kept with the verdict.
 */
public final class TestLog {
    private final World world;
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();
    private @Nullable Running running;
    private @Nullable Failing failing;
    private boolean closed;

    private record Running(String test, Record about) {
    }

    private record Failing(Throwable thrown, Moment moment) {
    }

    TestLog(World world) {
        this.world = world;
    }

    private Moment now(Throwable thrown) {
        return world.log.moment(world.stepper, Waiting.at(thrown, world));
    }

    /** The test that runs has failed by this just now, and cleans up next. */
    public void failing(Throwable thrown) {
        if (failing == null && !closed) {
            failing = new Failing(thrown, now(thrown));
        }
    }

    /** Checks all invariants at the end of the test method; its teardown runs next. */
    public void beforeTeardown() {
        world.invariants.checkBeforeTeardown();
    }

    /** Where the test that runs was failed by this; empty if it was not, or at the end of the run. */
    public Optional<Moment> failedBy(@Nullable Throwable failure) {
        return Optional.ofNullable(failing).filter(own -> own.thrown == failure).map(Failing::moment);
    }

    /** A test begins. If the world ends before it, it has failed by what ended the world. */
    public void begin(String test, Record about) {
        if (!closed) {
            running = new Running(test, about);
        }
    }

    /** A test has ended, by this or well. */
    public void end(String test, @Nullable Throwable failure, Record about) {
        if (!closed) {
            Optional<Moment> moment =
                    failure == null ? Optional.empty() : failedBy(failure).or(() -> Optional.of(now(failure)));
            verdicts.put(test, new Verdict(Optional.ofNullable(failure), about, moment));
            running = null;
            failing = null;
        }
    }

    /** Ends the run, failed by this, as nothing after the test that has just ended matters. */
    public void endRun(Throwable why) {
        world.fail(why);
    }

    /** Whether no second thread has ever been there, whom the first could meet. */
    public boolean isAlone() {
        return world.threads.made() <= 1;
    }

    /** The world has failed. What its threads say while they are stopped is no verdict. */
    void close() {
        closed = true;
    }

    /** All verdicts of a run that ended with this failure or null, in the order in which the tests ended. */
    public Map<String, Verdict> verdicts(@Nullable Throwable failure) {
        Map<String, Verdict> all = new LinkedHashMap<>(verdicts);
        if (running != null) {
            all.put(running.test, new Verdict(Optional.ofNullable(failure), running.about, failedBy(failure)));
        }
        return Collections.unmodifiableMap(all);
    }
}

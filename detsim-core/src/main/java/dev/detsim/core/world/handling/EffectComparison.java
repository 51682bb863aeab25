package dev.detsim.core.world.handling;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.world.handling.EffectOracle.Difference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the side effects of a run, and gives the service time to catch up before they are compared. */
final class EffectComparison {
    /** The time for which a test waits for effects that follow its last statement. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The time for which a difference must last. It is longer than the period of a job that runs each minute. */
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(70);

    /** The tasks that report undecided requests. Only a run without an error calls them, because an error can cut a request short. */
    final List<Runnable> undecided = new ArrayList<>();

    private final MainCode code;
    private final Clock clock;
    private final ErrorTiming timing;
    private final OperationTracker operations;
    private final ExpectedEffects expected;
    private final EffectLog log;
    /** The number of effects at the end of each test, by its time. */
    private final TreeMap<Long, Integer> tests = new TreeMap<>();
    private final Map<Integer, Expectations> expectations = new HashMap<>(); // never iterated
    private @Nullable EffectOracle oracle;
    private boolean hasCompared;
    private boolean hasLasted;
    private boolean hasStoppedPolling;

    EffectComparison(ExpectedEffects expected, MainCode code, Clock clock, ErrorTiming timing,
            OperationTracker operations) {
        this.operations = operations;
        this.expected = expected;
        this.code = code;
        this.clock = clock;
        this.timing = timing;
        log = new EffectLog(clock);
    }

    /** Returns the consumer of a request's effects. Call both in real mode. */
    Consumer<SideEffect> request(Delegations.Origin origin) {
        operations.delegates(origin.stack());
        var senders = operations.withDriver(origin.thread());
        return effect -> {
            if (!hasLasted) { // The teardown and later tests do not count.
                log.add(effect, origin, senders);
            }
        };
    }

    /** Notes the error. */
    void injected(ErrorPath error, Verdicts verdicts) {
        oracle = new EffectOracle(code, log, expected.rows(), error, verdicts);
    }

    /** Returns whether the disturbed operation lacks an effect. */
    boolean isIncomplete() {
        return oracle != null && RealMode.get(() -> !requireNonNull(oracle).missing().isEmpty());
    }

    /** Pauses the running thread while the service catches up. Call it after a test method, before its teardown. */
    void methodEnds() {
        if (!isDue() && (operations.hasClients() || log.hasEffectOfMainCode())) {
            timing.pause(QUIET_NANOS);
            tests.put(clock.now(), log.entries().size());
        }
        // The error can also have come during that pause.
        if (isDue()) {
            hasCompared = true;
            timing.awaitEndOfError();
            timing.pause(QUIET_NANOS);
            compare(requireNonNull(oracle));
        }
    }

    private boolean isDue() {
        return oracle != null && !hasCompared && !expected.rows().isEmpty();
    }

    /** A count that still changes after two periods of catching up belongs to a periodic job. */
    private void compare(EffectOracle own) {
        Optional<Difference> found = RealMode.get(own::look);
        for (int period = 0; period < 2 && found.isPresent(); period++) {
            Difference before = found.get();
            for (long end = clock.now() + CATCH_UP_NANOS; found.isPresent() && clock.now() < end;) {
                if (!timing.pause(QUIET_NANOS)) {
                    return;
                }
                found = RealMode.get(own::look);
            }
            if (found.isPresent() && found.get().count() == before.count()
                    && found.get().row().kind().equals(before.row().kind())) {
                hasLasted = true;
                hasStoppedPolling = hasStoppedPolling(own);
                return;
            }
        }
    }

    /** Notes that the run has ended while its test waited, perhaps for an effect. Its time limit has left the service time to catch up. */
    void hangs() {
        if (oracle != null && !hasCompared) {
            hasLasted = oracle.look().filter(found -> found.oracle() != HandlingOracle.TWICE).isPresent();
            hasStoppedPolling = hasStoppedPolling(oracle);
        }
    }

    private boolean hasStoppedPolling(EffectOracle own) {
        return own.latestPoll().filter(time -> time < clock.now() - CATCH_UP_NANOS / 2).isPresent();
    }

    /** Adds the difference that has lasted. Only now is it known whether the test has got the error. */
    void judge(Verdicts verdicts) {
        if (oracle != null && hasLasted) {
            EffectOracle own = oracle;
            own.look().filter(found -> found.oracle() != HandlingOracle.THREAD || hasStoppedPolling)
                    .ifPresent(found -> verdicts.add(found.oracle(), false, found.row().place(), own.describe(found)));
        }
    }

    /** Returns the expectation for an error at a step of this run, which has no error. */
    ExpectedEffects expectedAt(Optional<OperationTracker.Step> step, long nanos) {
        return Optional.ofNullable(tests.ceilingEntry(nanos))
                .map(test -> expectations.computeIfAbsent(test.getValue(),
                        count -> new Expectations(code, log.entries().subList(0, count))).at(step))
                .orElse(ExpectedEffects.NONE);
    }

    /** Returns the keys of this run's effects. */
    Stream<String> shapes() {
        return log.shapes();
    }

    List<String> opaque() {
        return log.opaque();
    }
}

package dev.detsim.runner;

import dev.detsim.Delays;
import dev.detsim.SimBody;
import dev.detsim.api.Detsim;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.time.StartDate;
import dev.detsim.runner.option.StartTime;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.Seeds;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Runs a simulation under many seeds, from a {@code main} method or from any test framework. It replays, shrinks and reports a failure
 * as {@code @Simulation} does, and needs no JUnit.
 *
 * <pre>{@code
 * SeedSweep.seeds(1000).run(sim -> {
 *     var nodes = sim.nodes("n", 5);
 *     ...
 * });
 * }</pre>
 *
 * <p>All of detsim's options apply. Set them as system properties, such as {@code -Ddetsim.seed=7}, or as environment variables. An
 * option overrides the corresponding method of this class.
 *
 * <p>Seeds run in parallel and share the objects that the body captures. Create all mutable state inside the body.
 *
 * <p>detsim copies the body to other JVMs, to verify a replay and to detect data races. This works if the body captures only
 * serializable values and records. Otherwise, detsim replays and shrinks in this JVM and says so, and options that need a forked JVM
 * are an error.
 *
 * <p>Instances are immutable. Sweeps that several threads start run one after the other.
 */
public final class SeedSweep {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    private final Defaults defaults;
    private final Optional<String> label;

    /** The code that runs in each simulation. It is serializable so that a lambda can be copied to another JVM. */
    @FunctionalInterface
    public interface Body extends SimBody, Serializable {
    }

    private SeedSweep(Defaults defaults, Optional<String> label) {
        this.defaults = defaults;
        this.label = label;
    }

    /** Returns a sweep of the seeds 0 to {@code count - 1}. */
    public static SeedSweep seeds(int count) {
        return seeds(0, count);
    }

    /** Returns a sweep of {@code count} consecutive seeds. The options {@code detsim.base} and {@code detsim.seeds} override the arguments. */
    public static SeedSweep seeds(long first, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of seeds is [" + count + "]: expected at least 1");
        }
        if (first > Long.MAX_VALUE - (count - 1)) {
            throw new IllegalArgumentException(
                    "the first of %d seeds is [%d]: expected at most %d".formatted(count, first,
                            Long.MAX_VALUE - (count - 1)));
        }
        return new SeedSweep(new Defaults(Seeds.range(first, count), TIME_LIMIT, Delays.RANDOM, 1, RaceRules.NOTICE,
                Optional.empty()), Optional.empty());
    }

    /**
     * Returns a copy with a label. A sweep is named after the test method or {@code main} method that starts it, and the name identifies
     * its plans, reports and shards. If one method starts several sweeps, give each its own label.
     *
     * @throws IllegalArgumentException unless the label is one line of words, separated by single spaces
     */
    public SeedSweep named(String label) {
        if (!given("the label", label).matches("\\S+( \\S+)*")) {
            throw new IllegalArgumentException(
                    "the label is [" + label + "]: expected one line of words, separated by single spaces");
        }
        return new SeedSweep(defaults, Optional.of(label));
    }

    /** Returns a copy in which a seed fails after this much virtual time. The default is ten minutes. */
    public SeedSweep timeLimit(Duration limit) {
        if (!given("the time limit", limit).isPositive() || limit.compareTo(Duration.ofNanos(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException(
                    "the time limit is [" + limit + "]: expected a positive duration of at most 292 years");
        }
        return with(limit, defaults.delays(), defaults.races(), defaults.date());
    }

    /** Returns a copy that injects delays this often. The default is {@link Delays#RANDOM}. */
    public SeedSweep delays(Delays delays) {
        return with(defaults.timeLimit(), given("delays", delays), defaults.races(), defaults.date());
    }

    /** Returns a copy that treats data races as the option {@code detsim.races} with this value does. The default is {@code notice}. */
    public SeedSweep races(String rules) {
        var parsed = RaceRules.parse(given("races", rules)).orElseThrow(
                () -> new IllegalArgumentException("races is [" + rules + "]: expected " + RaceRules.EXPECTED));
        return with(defaults.timeLimit(), defaults.delays(), parsed, defaults.date());
    }

    /** Returns a copy whose simulated clock starts at this date in every seed. By default, the date depends on the seed and on today. */
    public SeedSweep date(Instant date) {
        var parsed = StartTime.parse(given("the date", date).toString()).orElseThrow(
                () -> new IllegalArgumentException("the date is [" + date + "]: expected " + StartDate.EXPECTED));
        return with(defaults.timeLimit(), defaults.delays(), defaults.races(), Optional.of(parsed));
    }

    /**
     * Runs the body once for each seed, and prints a summary.
     *
     * @throws AssertionError           if a seed fails; its stack trace is the report, and its cause is what the body threw
     * @throws TestAbortedException     if the body threw this exception in every seed
     * @throws IllegalArgumentException if an option is invalid, or if the body is a Groovy closure, whose runs would not replay
     * @throws IllegalStateException    if the caller is in a simulation, or if the agent is missing and cannot be attached
     */
    public void run(Body body) {
        if (Proxy.isProxyClass(given("the body", body).getClass())) {
            throw new IllegalArgumentException(
                    "the body is a dynamic proxy, such as a Groovy closure: expected a lambda or a class."
                            + " Groovy links each call once per JVM, so its runs do not replay. Write the body in Java, and pass it from Groovy");
        }
        if (!Detsim.where().isEmpty()) {
            throw new IllegalStateException(
                    "SeedSweep.run was called inside a simulation: expected a caller outside of one."
                            + " Remove @Simulation from the test, or exclude its class from detsim.all");
        }
        try {
            SharedRunner.run(SweepSubject.of(Caller.find(), label, body, defaults));
        } catch (AssertionError | TestAbortedException e) {
            // Its frames are those of a simulated thread. The JDK's source launcher fails unless a trace ends with the launcher's frames.
            e.setStackTrace(Stream.concat(Stream.of(e.getStackTrace()), Stream.of(new Throwable().getStackTrace()))
                    .toArray(StackTraceElement[]::new));
            throw e;
        }
    }

    private SeedSweep with(Duration timeLimit, Delays delays, RaceRules races, Optional<StartTime> date) {
        return new SeedSweep(new Defaults(defaults.seeds(), timeLimit, delays, defaults.failures(), races, date),
                label);
    }

    private static <T> T given(String name, T value) {
        return Objects.requireNonNull(value, name + " is [null]: expected a value");
    }
}

package dev.detsim.junit;

import dev.detsim.Delays;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.annotation.Testable;

/**
 * Marks a test that runs in a simulation, once for each seed. The seed determines the thread interleaving and the injected faults, so the same
 * seed replays the same run. See {@link dev.detsim.Sim} for a complete example.
 *
 * <pre>{@code
 * @Simulation(seeds = 1000)
 * void keepsConfirmedWrites(Sim sim) throws Exception {
 *     var nodes = sim.nodes("n", 5);
 *     ...
 * }
 * }</pre>
 *
 * <p>The method returns {@code void}, and must not be private, static or abstract. It can take a {@link dev.detsim.Sim}. On a class, the
 * annotation makes a simulation of each test method, also in {@code @Nested} classes. The annotation that is nearest to a method applies.
 *
 * <p>The whole lifecycle of the test runs inside the simulation, once for each seed: the constructor, {@code @BeforeAll},
 * {@code @BeforeEach}, Jupiter's extensions and their counterparts after the test. With {@code @ParameterizedTest} or
 * {@code @RepeatedTest}, each invocation gets its own sweep. On a jqwik {@code @Property}, each seed generates one input.
 *
 * <p>Seeds run in parallel. If any fail, detsim replays the lowest failing seed and reports it, with a command that reproduces the failure.
 *
 * <p>You can override each attribute without changing the code. Set the system property or JUnit configuration parameter
 * {@code detsim.<attribute>}, or the environment variable {@code DETSIM_<ATTRIBUTE>}. A property overrides the environment, and the
 * environment overrides the annotation.
 */
@Documented
@Inherited
@Testable
@TestTemplate
@ExtendWith(OnlyInSimulation.class)
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Simulation {
    /** The default of {@link #seeds}. */
    int DEFAULT_SEEDS = 100;

    /** The default of {@link #timeLimit}. */
    String DEFAULT_TIME_LIMIT = "10m";

    /** The number of seeds to run, at least 1. A value of {@code n} runs the seeds 0 to n−1. */
    int seeds() default DEFAULT_SEEDS;

    /**
     * Runs exactly these seeds, in this order, instead of {@link #seeds}. Use it while you debug a failure.
     *
     * <p>A fixed seed is not a lasting regression test. After a change to your code, the JDK or detsim, the same seed produces a different run.
     * To guard against a bug's return, set {@code detsim.corpus} and commit the plan that detsim saves there.
     */
    long[] seed() default {};

    /** The virtual time after which a seed fails: a whole number with the unit {@code ms}, {@code s}, {@code m} or {@code h}. */
    String timeLimit() default DEFAULT_TIME_LIMIT;

    /** How often detsim delays a thread in the middle of its work while other threads keep running. */
    Delays delays() default Delays.RANDOM;

    /**
     * How detsim treats data races.
     *
     * <ul>
     * <li>{@code notice} lists the race after the sweep.
     * <li>{@code fail} fails the test.
     * <li>{@code stale} lets a racy read of a non-volatile field return an older value.
     * <li>{@code off} does not look for data races.
     * </ul>
     *
     * <p>To ignore the races of a field, method, class or package, append a comma, a minus sign and its name:
     * {@code notice,-com.example.Cache.hits}.
     */
    String races() default "notice";

    /**
     * How detsim treats a symptom that looks like a bug: a programming error that a node logs, an exit or a failed operation that no fault
     * explains, or a lock that stays blocked.
     *
     * <ul>
     * <li>{@code notice} lists it after the sweep.
     * <li>{@code fail} fails the seed.
     * <li>{@code off} does neither. Failure reports still show symptoms.
     * </ul>
     *
     * <p>To ignore a symptom, append a comma, a minus sign and the name that its notice gives: {@code fail,-com.example.Cache.evict}.
     */
    String symptoms() default "notice";

    /**
     * The exhaustive searches that run besides the seeds, separated by commas.
     *
     * <ul>
     * <li>{@code faults} injects one fault before each network and disk operation of the nodes that the test passes to {@code sim.faults}.
     * <li>{@code fault-pairs} also injects a second fault after each first one, to test crashes during recovery.
     * <li>{@code error-replies} also answers each HTTP call with 429, 503 and 504, and aborts each transaction.
     * <li>{@code disk-states} tries every state that a power failure can leave, instead of a sample.
     * <li>{@code call-sites} searches a long test with crashes, stalls and errors at each distinct call stack, the most promising first.
     * <li>{@code error-handling} lets the calls of the main code fail one at a time, and checks how the code handles each error.
     * <li>{@code limit:50000} sets the maximum number of faults to try. The default is 10,000.
     * <li>{@code schedules} tries every schedule with few preemptions, for ten seconds after the seeds. {@code schedules:1m} sets the time.
     * </ul>
     */
    String enumerate() default "";

    /**
     * The date at which the simulated clock starts, in UTC: {@code 2028-02-29}, {@code 2028-02-29T23:59:50Z} or {@code now}. By default, most
     * seeds start now. The others start shortly before the end of a month, a leap day or a daylight saving time change.
     */
    String date() default "";
}

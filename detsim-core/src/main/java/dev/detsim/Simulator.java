package dev.detsim;

import static java.util.Objects.requireNonNull;

import dev.detsim.agent.JdkVersion;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.EveryLoss;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One run of a simulation from ordinary code, such as a plain {@code main} or a test of another framework:
 *
 * <pre>{@code
 * Simulator.seed(42).run(sim -> {
 *     Node server = sim.node("server").main(Server.class).start();
 *     Client client = new Client("server", 8080);
 *     server.kill();
 *     ...
 * });
 * }</pre>
 *
 * The body runs inside the world, in virtual time, on a node named {@code test}. The same seed is the same run.
 * Unlike {@code @Simulation}, this class needs the calling JVM itself to be JDK 25 or later.
 */
public final class Simulator {
    private final RunOptions options;
    /** The hash of the run that its plan was written of. */
    private final OptionalLong written;
    /** Whether the plan was read from a file, and so has its own options instead of this JVM's. */
    private final boolean isFromFile;

    private Simulator(RunOptions options, OptionalLong written, boolean isFromFile) {
        this.isFromFile = isFromFile;
        this.options = options;
        this.written = written;
    }

    private Simulator with(RunOptions other) {
        return new Simulator(other, written, isFromFile);
    }

    /** This class is compiled for Java 17, so that an older JVM gets this message instead of a linkage error. */
    private static void requireJdk() {
        if (!JdkVersion.supports(Runtime.version().feature())) {
            throw new IllegalStateException(
                    ("Simulator needs %s, but this JVM is JDK [%d]: run this code on a supported JDK."
                            + " In a JUnit test, use @Simulation instead, which starts that JDK by itself")
                            .formatted(JdkVersion.supported(), Runtime.version().feature()));
        }
    }

    /** A run of this seed, with a virtual time limit of ten minutes. */
    public static Simulator seed(long seed) {
        requireJdk();
        return new Simulator(RunOptions.of(seed), OptionalLong.empty(), false);
    }

    /**
     * The run of a plan that {@link #planTo} has written, and that may have been edited since: take a fault out, and see
     * whether the run still fails. The first line of the file has the hash of the run that it was written of; another
     * {@link RunResult#hash} is another run.
     *
     * @throws IllegalArgumentException if the file is none of a plan; the message names the line and what was expected
     */
    public static Simulator plan(Path file) throws IOException {
        requireJdk();
        String text = EditedText.read(file);
        return new Simulator(RunOptions.of(PlanText.parse(text)), PlanText.hash(text), true);
    }

    /** The same run, whose faults and turns of threads are written to a file at its end. */
    public Simulator planTo(Path file) {
        return with(options.planWrittenTo(file.toString()));
    }

    /**
     * The same for a test of this name. Tests of different names draw differently under the same seed; a {@code @Simulation} has
     * the name of its class and method.
     *
     * @throws IllegalArgumentException unless it is one line of words, with a space between two
     */
    public Simulator named(String test) {
        if (test == null || !test.matches("\\S+( \\S+)*")) {
            throw new IllegalArgumentException(
                    "the test name is [" + test + "]: expected one line of words, separated by single spaces");
        }
        return with(options.named(test));
    }

    /** The same with another limit of virtual time, which must be positive. */
    public Simulator timeLimit(Duration limit) {
        return with(options.limited(positive("time limit", limit)));
    }

    /** Returns a copy that injects delays this often. The default is {@link Delays#RANDOM}. */
    public Simulator delays(Delays delays) {
        return with(options.heldUp(requireNonNull(delays, "delays is [null]: expected NONE, RANDOM or ALWAYS")));
    }

    /**
     * Returns a copy that injects delays this often.
     *
     * @deprecated Use {@link #delays}.
     */
    @Deprecated
    public Simulator holdUps(HoldUps often) {
        return delays(requireNonNull(often, "holdUps is [null]: expected NONE, DRAWN or ALWAYS").toDelays());
    }

    /**
     * The same with another watchdog. It fails a run in which a thread uses so much processor time, or waits for so long for
     * something outside of the world, without reaching a scheduling point. Ten seconds if not set; must be positive.
     */
    public Simulator watchdog(Duration limit) {
        return with(options.watched(positive("watchdog", limit)));
    }

    private static Duration positive(String what, @Nullable Duration limit) {
        if (limit == null || limit.isNegative() || limit.isZero()) {
            throw new IllegalArgumentException(what + " [" + limit + "]: expected a positive duration");
        }
        if (limit.compareTo(Duration.ofNanos(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException(what + " [" + limit + "]: expected at most 292 years");
        }
        return limit;
    }

    /**
     * Runs the body to its end and returns what the run was.
     *
     * @throws IllegalStateException if the agent is missing and cannot be attached, or if called within a world
     * @throws IllegalArgumentException if a {@link #plan} was written with options that this JVM does not have
     */
    public RunResult result(SimBody body) {
        requireNonNull(body, "the body is [null]: expected the code to run in the simulation");
        if (isFromFile) {
            JvmOptions.checkRunsHere(options.plan().settings());
            return Worlds.run(options, body);
        }
        return Worlds.run(options.planned(options.plan().with(JvmOptions.current(System.getProperties()))), body);
    }

    /**
     * Runs the body again and again, until its losses of power have left each state that the disks may be in. All else is the same in
     * each run. For small logs: whatever was not forced multiplies the states.
     *
     * @return how many runs it took
     * @throws AssertionError if one of them failed, as {@link #run} does
     */
    public int runEachLoss(SimBody body) {
        EveryLoss losses = new EveryLoss();
        Simulator each = with(options.losing(losses));
        int runs = 0;
        do {
            each.run(body);
            runs++;
        } while (losses.next());
        return runs;
    }

    /**
     * Runs the body to its end.
     *
     * @return what the run was
     * @throws AssertionError if the run failed: its message begins with the seed, its cause is what the body threw
     */
    public RunResult run(SimBody body) {
        RunResult r = result(body);
        if (r.failure().isPresent()) {
            throw new AssertionError("seed " + r.seed() + " failed after " + r.steps() + " steps and "
                    + Duration.ofNanos(r.nanos()) + " of virtual time, trace hash " + Long.toHexString(r.hash())
                    + (written.orElse(r.hash()) == r.hash() ? ""
                            : " (the run diverged from the run that the plan records)")
                    + ": " + r.failure().get(), r.failure().get());
        }
        return r;
    }
}

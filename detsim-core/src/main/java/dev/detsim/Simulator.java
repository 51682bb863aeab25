package dev.detsim;

import static java.util.Objects.requireNonNull;

import dev.detsim.agent.JdkVersion;
import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanSearch;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.core.run.CapturedState;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.ShownThrowable;
import dev.detsim.core.trace.Survey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
    private static final String SIDE_EFFECTS = ": it does not fail as written, and its variants were not run, because"
            + " the body changes objects that it captures. To search for the failure, create them inside the body";

    private final RunOptions options;
    /** The file of its plan, and what that contains; null for a seed, which has this JVM's options. */
    private final @Nullable Source source;

    private record Source(Path file, SavedPlan saved) {
    }

    private Simulator(RunOptions options, @Nullable Source source) {
        this.options = options;
        this.source = source;
    }

    private Simulator with(RunOptions other) {
        return new Simulator(other, source);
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
        return new Simulator(RunOptions.of(seed), null);
    }

    /**
     * Returns the run of a plan that {@link #planTo} has written. You can edit the plan first: remove a fault, and see whether the run
     * still fails.
     *
     * <p>
     * If the plan of a failing run passes, detsim runs the body again, possibly hundreds of times, with variants of the plan's delays and schedule. The
     * result is the first variant that has the same failure, or else a passing run. A line on standard error says which. A variant never
     * fails a plan that you have edited. detsim runs no variants of a body that changes the objects that it captures.
     *
     * @throws IllegalArgumentException if the file is none of a plan; the message names the line and what was expected
     */
    public static Simulator plan(Path file) throws IOException {
        requireJdk();
        SavedPlan saved = SavedPlan.parse(EditedText.read(file));
        return new Simulator(RunOptions.of(saved.plan()), new Source(file, saved));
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
        if (source == null) {
            PlanSettings own = JvmOptions.current(System.getProperties()).with(PlanSettings.Option.DISKSTATES,
                    String.join(",", DiskStates.of(options.plan())));
            return Worlds.run(options.planned(options.plan().with(own)), body);
        }
        JvmOptions.checkRunsHere(options.plan().settings());
        return source.saved().mayHaveFailed() && options.exploration().isEmpty() ? search(source, body)
                : Worlds.run(options, body);
    }

    /** A variant that decides the result is run once more, to print its output and to write its plan. */
    private RunResult search(Source from, SimBody body) {
        long captured = CapturedState.hash(body);
        SavedPlan saved = from.saved().changedTo(options.plan());
        PlanSearch search = new PlanSearch(saved, options,
                each -> Worlds.run(each, body),
                phrase -> System.err.println("detsim: the plan " + from.file() + ": " + phrase));
        PlanResult result = search.run(first -> CapturedState.hash(body) == captured ? PlanSearch.asEdited(saved, first)
                : Optional.of(new PlanResult(PlanResult.Kind.INCONCLUSIVE, SIDE_EFFECTS, options.plan(), first)));
        System.err.println(result.line(from.file()));
        if (result.plan().equals(options.plan()) || result.run().tainted()) {
            return result.run();
        }
        RunResult shown = Worlds.run(options.planned(result.plan()), body);
        return shown.isSameAs(result.run()) ? shown : result.run();
    }

    /**
     * Runs the body once for each state in which its power failures can leave the disks. Everything else is the same in each run. Use it
     * for small files, because each page that was not fsynced doubles the number of states. If one power failure has more than 20,000
     * states, it runs a sample of them and prints a warning. In a JUnit test, {@code @Simulation(enumerate = "disk-states")} does the same.
     *
     * @return the number of runs
     * @throws AssertionError if a run fails, as in {@link #run}. The message names the disk state, and so does the plan of {@link #planTo}
     */
    public int runEachLoss(SimBody body) {
        RunResult run =
                with(options
                        .exploring(new Exploration(Exploration.Listing.NOTHING, Exploration.ALL_DISK_STATES, true,
                                false, Optional.empty())))
                        .result(body);
        List<Survey.PowerFailure> failures = run.recording().evidence().survey().powerFailures();
        if (!run.passed()) {
            RunPlan named = DiskStates.named(options.plan(), failures);
            if (options.planFile().isPresent() && !run.tainted()) {
                with(options.planned(named)
                        .exploring(new Exploration(Exploration.Listing.NOTHING, 0, false, false, Optional.empty())))
                        .result(body);
            }
            throw error(run, failures.isEmpty() ? "" : ", disk state " + String.join(",", DiskStates.of(named)));
        }
        if (!failures.stream().allMatch(Survey.PowerFailure::isComplete)) {
            System.err.println(
                    "detsim: warning: a power failure has too many disk states to try them all, so runEachLoss tries a sample."
                            + " Write less data between two fsyncs");
        }
        return 1 + DiskStates.alternatives(options.plan(), failures)
                .mapToInt(plan -> with(options.planned(plan)).runEachLoss(body)).sum();
    }

    /**
     * Runs the body to its end.
     *
     * @return what the run was
     * @throws AssertionError if the run failed: its message begins with the seed, its cause is what the body threw
     */
    public RunResult run(SimBody body) {
        RunResult r = result(body);
        if (!r.passed()) {
            throw error(r, "");
        }
        return r;
    }

    private AssertionError error(RunResult r, String detail) {
        Throwable cause = ShownThrowable.of(r.failure().orElseThrow());
        return new AssertionError("seed " + r.seed() + " failed after " + r.steps() + " steps and "
                + Duration.ofNanos(r.nanos()) + " of virtual time, trace hash " + Long.toHexString(r.hash()) + detail
                + (source == null || source.saved().hash().orElse(r.hash()) == r.hash() ? ""
                        : " (the run diverged from the run that the plan records)")
                + ": " + cause, cause);
    }
}

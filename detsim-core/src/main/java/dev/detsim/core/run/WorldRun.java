package dev.detsim.core.run;

import dev.detsim.Leftover;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.StuckError;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.core.vm.InliningLimits;
import dev.detsim.core.vm.Unblocker;
import dev.detsim.core.world.World;
import dev.detsim.core.world.diagnostics.HeapWatch;
import dev.detsim.core.world.diagnostics.MemoryDiagnostics;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.diagnostics.Watchdog;
import dev.detsim.core.world.diagnostics.WatchedWorld;
import dev.detsim.core.world.output.SharedOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run, seen by the real thread that waits for its result. Loaded only once the agent is there. */
final class WorldRun {
    /**
     * The number of vain attempts to stop a thread, after which it is given up. There is a look at the world between
     * two of them.
     */
    private static final int STOPS = 30;
    /** The time that the current step gets to end after a cut-off. */
    private static final Duration LAST_STEP = Duration.ofMillis(500);
    private final RunOptions options;
    private final CountDownLatch over = new CountDownLatch(1);
    private final World world;
    private final WatchedWorld watched;
    private final CutOffWatch cutOff;
    private final PollingWatch polling;
    private final SlowRuns slow;
    private Watchdog watchdog;
    private final HeapWatch heap = new HeapWatch();
    private final MissedClasses missedClasses = new MissedClasses();

    private WorldRun(RunOptions options, @Nullable String host, Consumer<Node> prepare) {
        this.options = options;
        world = new World(options, host, prepare);
        watched = world.watched();
        watchdog = new Watchdog(options.watchdog());
        cutOff = new CutOffWatch(options.cutOff());
        polling = new PollingWatch(options.polling());
        slow = new SlowRuns(options.plan());
    }

    static RunResult run(RunOptions options, SimBody body) {
        if (DetsimCarrier.current() != null) {
            throw new IllegalStateException("""
                    a simulation was started inside another simulation: start it from a plain JUnit test or \
                    another thread that is not simulated""");
        }
        Secrets.learnAll(System.getProperties());
        JvmSetup.prepare();
        InliningLimits.review();
        WarmUpWorld.check();
        var run = new WorldRun(options, HostedBody.hostOf(body), node -> HostedBody.prepare(body, node));
        WorldInputs.begin(run.world.hooks());
        return run.run(DetsimAgentHooks.hasOpenTelemetry ? WorldRun::refuseOpenTelemetry : body);
    }

    private static void refuseOpenTelemetry(Sim sim) {
        throw WorldAccess.of(sim).refuse("OpenTelemetry's Java agent",
                "start the JVM without it, or with -Dotel.javaagent.enabled=false");
    }

    private RunResult run(SimBody body) {
        DetsimObjectPaths old = DetsimObjectPaths.hand(body);
        begin();
        world.enableDiagnostics();
        try {
            return await(body);
        } catch (RuntimeException | Error e) {
            world.resources.close(e);
            throw e;
        } finally {
            slow.end();
            world.releaseReferents();
            DetsimRaces.end(world.hooks());
            DetsimWrites.end(world.hooks());
            WorldInputs.end(world.hooks());
            end(world.hooks());
            DetsimObjectPaths.takeBack(old);
        }
    }

    /** The run of the world before the first one, which nothing may need. */
    static RunResult ofWarmUp(SimBody body) {
        return new WorldRun(RunOptions.of(0), null, _ -> {}).run(body);
    }

    private static synchronized void begin() {
        Unblocker.acquire(); // First, because it can fail.
        if (DetsimMode.active++ == 0) {
            SharedOutput.begin();
        }
    }

    private static synchronized void end(DetsimWorld ended) {
        if (--DetsimMode.active == 0) {
            SharedOutput.end();
        }
        ended.setPlainPoints(false, false);
        ended.watchOtherThreads(false);
        ended.observeWith(null);
        Unblocker.release();
    }

    private RunResult await(SimBody body) {
        world.start(Devices.FACTORIES, new BodyThread(world, body), over::countDown);
        Stuck stuck = awaitEnd();
        boolean ended = stuck == null || stop(stuck.error);
        world.finishOutput();
        Outcome.End end = world.outcome.state();
        Optional<RunPlan> asRun = options.planFile().map(_ -> world.choices.asRun());
        if (world.drivers.disks() != null && !cutOff.hasExpired()) {
            options.disksTo().ifPresent(directory -> world.drivers.disks().writeTo(Path.of(directory)));
        }
        var counters = new TreeMap<>(end.counters());
        counters.putAll(MemoryDiagnostics.raceCounters(options, world.hooks()));
        missedClasses.check();
        Throwable broken = JvmSetup.broken();
        RunStatus status = broken != null ? RunStatus.AGENT_FAILED : cutOff.hasExpired() ? RunStatus.CUT_OFF
                : polling.hasExpired() ? RunStatus.POLLED_TOO_LONG : RunStatus.ENDED;
        Throwable failure = world.resources.close(failure(broken, stuck));
        options.printing().file().ifPresent(file -> world.appendOutputTo(Path.of(file)));
        List<Leftover> leftovers = ended ? world.leftovers() : List.of(stuck.running);
        if (leftovers.isEmpty()) {
            NativeMemory.free(world.hooks());
            if (world.drivers.disks() != null) {
                world.drivers.disks().worldEnded();
            }
        }
        RunResult seen = new RunResult(options.seed(), Optional.ofNullable(failure), end.steps(), end.nanos(),
                end.hash(), world.recording(), counters, leftovers, world.races.found(),
                world.tests.verdicts(failure), missingServers(failure), status);
        RunResult whole = world.handling.map(own -> own.judged(seen)).orElse(seen);
        asRun.ifPresent(plan -> write(options.planFile().orElseThrow(), PlanText.of(plan, whole)));
        var likelyBugs = whole.recording().symptoms().likelyBugs();
        return world.outcome.momentOf(whole.failure().orElse(null))
                .map(moment -> whole.until(moment.withLikelyBugs(likelyBugs)))
                .orElse(whole);
    }

    /** A failure may come from what is not in the world. */
    private List<String> missingServers(@Nullable Throwable failure) {
        return failure == null || world.drivers.network() == null ? List.of()
                : world.drivers.network().missing().stream().distinct().sorted().toList();
    }

    private static void write(String file, String plan) {
        try {
            Files.writeString(Path.of(file), plan);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the plan to [" + file
                    + """
                            ]: expected a file in an existing directory. Create the directory, or choose another \
                            path.""", e);
        }
    }

    /** A step that does not end. */
    private record Stuck(Leftover running, StuckError error) {
    }

    private Stuck stuck() {
        Leftover running = watched.runningThread();
        String thread = running.thread() + "\n" + running.state();
        return new Stuck(running, cutOff.hasExpired() ? new StuckError(thread)
                : new StuckError(options.watchdog(), watchdog.reason(), thread));
    }

    /** Ends a world whose step does not; false if its thread cannot be reached, as it waits within the JVM. */
    private boolean stop(StuckError error) {
        for (int vain = 0; vain < STOPS; vain = watched.stopStep(error) ? 0 : vain + 1) {
            if (awaitBriefly()) {
                return true;
            }
        }
        watched.abandon();
        return false;
    }

    /** A class that was not rewritten comes first: whatever else happened may have come of it. */
    private @Nullable Throwable failure(@Nullable Throwable broken, @Nullable Stuck stuck) {
        if (broken != null) {
            return broken;
        }
        Throwable last = stuck == null ? world.outcome.failure() : stuck.error;
        return cutOff.hasExpired() ? failureBeforeCutOff().orElse(last) : last;
    }

    /** A run may have failed by itself, and then have been cut off in its teardown or while its threads were ending. */
    private Optional<Throwable> failureBeforeCutOff() {
        Throwable first = world.outcome.failure();
        return first instanceof StuckError ? world.outcome.testFailure() : Optional.ofNullable(first);
    }

    /** Returns null if the world ends, and else why it is given up. */
    private @Nullable Stuck awaitEnd() {
        while (!awaitBriefly()) {
            if (heap.isExhausted()) {
                reportFullHeap();
                return new Stuck(watched.runningThread(), new StuckError(HeapWatch.advice()));
            }
            world.invariants.rescueBlockedCarrier();
            slow.look(watched.runningName(), world.clock.now());
            if (cutOff.expires()) {
                world.cutOff(slow.busiestThread());
                watchdog = new Watchdog(LAST_STEP);
            }
            var sight = watched.sight();
            if (!watchdog.look(sight)) {
                return stuck();
            } else if (!cutOff.hasExpired() && polling.expires(sight, watched.mayBePolling())) {
                Leftover running = watched.runningThread();
                return new Stuck(running, new StuckError("a polling loop does not end without the garbage collector."
                        + "\nStuck thread: " + running.thread() + "\n" + running.state()));
            }
        }
        if (HeapWatch.isCauseOf(world.outcome.failure())) {
            reportFullHeap();
        }
        return null;
    }

    /** The report comes much later, and may itself run out of memory. */
    private void reportFullHeap() {
        SharedOutput.realErr().println("detsim: seed " + options.seed() + ": " + HeapWatch.advice());
    }

    private boolean awaitBriefly() {
        try {
            return over.await(Watchdog.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a simulation was running", e);
        }
    }
}

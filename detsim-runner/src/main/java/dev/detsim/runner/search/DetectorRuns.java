package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.SeedReuse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** Runs seeds in the race detector's JVM on all cores, and prints progress lines. The caller gets the results in the order of the seeds. */
final class DetectorRuns {
    /** The heap that a world may need with the detector's records. The detector's JVM has the heap limit of this one. */
    private static final long HEAP_PER_WORLD = 256L << 20;
    private static final long POLL_MILLIS = 200;

    private final Trial trial;
    private final SeedProcess jvm;
    private final SeedReuse reuse;
    private final int parallel;
    private Deadline nextLine;

    /** Takes the results, on the thread of the search. */
    interface Reader {
        /** Returns whether the results of later seeds are wanted. */
        boolean read(RunOptions options, RunResult run) throws ProcessDied;
    }

    DetectorRuns(Trial trial, SeedProcess jvm) {
        this.trial = trial;
        this.jvm = jvm;
        reuse = new SeedReuse(trial);
        parallel = Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_PER_WORLD, 1, trial.plan().parallel());
        nextLine = trial.nextProgressLine();
    }

    /** Makes one run on the calling thread. */
    RunResult run(RunOptions options) throws ProcessDied {
        return jvm.run(trial.subject(), options);
    }

    private RunResult runUnlessKnown(RunOptions options) throws ProcessDied {
        var known = reuse.ofDetector(options);
        if (known.isPresent()) {
            return known.get();
        }
        var run = run(options);
        reuse.addOfDetector(options, run);
        return run;
    }

    /**
     * Makes runs until the reader wants no more, or the thread is interrupted.
     *
     * @param mayStart whether the run with an index is still wanted; if not, no later one starts either
     * @param progress the text of a progress line
     * @return whether the reader has got all results, and wants more
     */
    boolean runAll(List<RunOptions> seeds, IntPredicate mayStart, Reader reader, Supplier<String> progress)
            throws ProcessDied {
        try (var workers =
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("detsim-sweep-", 1).factory())) {
            var finished = new ExecutorCompletionService<RunResult>(workers);
            var started = new ArrayList<Future<RunResult>>();
            for (int read = 0; read < seeds.size();) {
                if (nextLine.isOver()) {
                    nextLine = trial.nextProgressLine();
                    trial.say(progress.get());
                }
                if (read < started.size() && started.get(read).isDone()) {
                    if (!reader.read(seeds.get(read), resultOf(started.get(read++)))) {
                        return false;
                    }
                } else if (started.size() < seeds.size() && hasFreeCore(started, read)
                        && mayStart.test(started.size())) {
                    var options = seeds.get(started.size());
                    started.add(finished.submit(() -> runUnlessKnown(options)));
                } else if (read == started.size() || !await(finished)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** The first run that is unread counts as running, so that a single core never runs a seed that the reader would not have wanted. */
    private boolean hasFreeCore(List<Future<RunResult>> started, int read) {
        return read == started.size()
                || 1 + started.stream().skip(read + 1L).filter(run -> !run.isDone()).count() < parallel;
    }

    /** Waits briefly for the end of a run. Returns false after an interrupt. */
    private static boolean await(ExecutorCompletionService<RunResult> finished) {
        try {
            var _ = finished.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static RunResult resultOf(Future<RunResult> done) throws ProcessDied {
        if (done.state() == Future.State.SUCCESS) {
            return done.resultNow();
        }
        switch (done.exceptionNow()) {
            case ProcessDied died -> throw died;
            case RuntimeException unchecked -> throw unchecked;
            case Error error -> throw error;
            case Throwable other -> throw new IllegalStateException(other);
        }
    }
}

package dev.detsim.core.world.lifecycle;

import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the loops of the threads that are still busy when a run reaches its time limit. It only watches, and never changes the run. */
public final class Livelock {
    /** Each sample walks a stack. */
    private static final int SAMPLES = 500;
    private static final int SHOWN_THREADS = 4;
    private static final int SHOWN_LINES = 8;

    private final long sampleFrom;
    private final Clock clock;
    private final Threads threads;
    private final StackFinder stacks;
    private final Map<SimThread, Set<String>> loops = new LinkedHashMap<>();
    private int samples;

    /** Creates a sampler for the last tenth of the time limit. */
    public Livelock(Duration limit, Clock clock, Threads threads) {
        sampleFrom = limit.toNanos() / 10 * 9;
        this.clock = clock;
        this.threads = threads;
        stacks = new StackFinder(threads);
    }

    /** Returns the virtual time before which {@link #sample} does nothing. */
    public long samplesFrom() {
        return sampleFrom;
    }

    /** Notes the line of a thread that is at a scheduling point, if that thread is busy and the time limit is near. */
    public void sample(SimThread thread) {
        if (clock.now() > sampleFrom && samples < SAMPLES && thread.state.isBusy()) {
            samples++;
            noteLine(thread);
        }
    }

    private void noteLine(SimThread thread) {
        stacks.whereabouts(thread).location().frame()
                .ifPresent(frame -> loops.computeIfAbsent(thread, _ -> new TreeSet<>()).add(Location.brief(frame)));
    }

    /** Returns a paragraph with the loop of each busy thread, or an empty text if there is none. */
    String describe() {
        // Time passes so fast for a stuck thread that it may have had no sample.
        threads.list().stream().filter(thread -> thread.state.isRetrying()).forEach(this::noteLine);
        var busy = loops.entrySet().stream()
                .filter(loop -> loop.getKey().linked && loop.getKey().state.isBusy())
                .limit(SHOWN_THREADS)
                .map(loop -> "  " + ThreadReport.name(loop.getKey()) + " loops through " + loop.getValue().stream()
                        .limit(SHOWN_LINES).collect(Collectors.joining(", ")) + "\n")
                .collect(Collectors.joining());
        return busy.isEmpty() ? "" : "Probable livelock: these threads keep running without ever blocking.\n" + busy;
    }
}

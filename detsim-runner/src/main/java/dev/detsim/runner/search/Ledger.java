package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.runner.jvm.Outlines;
import dev.detsim.runner.plan.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/** Records the runs of an evenly spread share of the seeds. */
public final class Ledger {
    /** Number of events, of eight bytes each, that are kept in full. The first seeds get them: they run while the JVM is cold. */
    private static final long FULL_EVENTS = Math.min(1 << 24, Runtime.getRuntime().maxMemory() / 128);
    /** Number of events that are kept of each later seed. */
    private static final int THINNED_EVENTS = 128;

    private final double share;
    private final Map<Long, RunResult> noted = new LinkedHashMap<>();
    private long seen;
    private long events;

    /** Notes the first seed and as many more as make up {@code share} of all. */
    public Ledger(double share) {
        this.share = share;
    }

    /** Offers the next run of the sweep. */
    public void add(RunResult result) {
        if (Math.ceil((seen + 1) * share) > Math.ceil(seen * share)) {
            events += Outlines.of(result).size();
            noted.put(result.seed(), events <= FULL_EVENTS ? result : Outlines.thinned(result, THINNED_EVENTS));
        }
        seen++;
    }

    /** The seeds that were noted, the last one first. */
    public Seeds reversed() {
        return Seeds.of(new ArrayList<>(noted.keySet()).reversed());
    }

    /** What the run of a seed was. */
    public RunResult first(long seed) {
        return noted.get(seed);
    }

    /** Whether another run of a seed is the same. */
    public boolean isSame(RunResult again) {
        return first(again.seed()).isSameAs(again);
    }
}

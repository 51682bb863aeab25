package dev.detsim.core.world.diagnostics;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.race.Races;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.RecomputedCache;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** The switches for the diagnostics that observe memory accesses. Call them before the world starts. */
public final class MemoryDiagnostics {
    private MemoryDiagnostics() {
    }

    /**
     * Collects the world's data races if the options ask for it. This only works in a JVM whose classes report their accesses.
     * Long runs are sampled only if races cannot fail them.
     */
    public static void detectRaces(RunOptions options, DetsimWorld world, Races races) {
        RaceRules.Mode mode = options.races().mode();
        if (mode != RaceRules.Mode.OFF) {
            Draws draws = new Draws(options.plan().key(), "stale reads");
            DetsimRaces.begin(world, race -> races.add(FoundRace.of(options.seed(), race)),
                    mode == RaceRules.Mode.STALE ? draws::next : null, options.races().canFailARun());
        }
    }

    /** Adds the races that were undecided until the end, and returns the hash codes of the pairs of lines that have shared memory. */
    public static List<Integer> finishRaces(DetsimWorld world) {
        long[] bits = DetsimRaces.finish(world);
        return bits.length == 0 ? List.of() : BitSet.valueOf(bits).stream().boxed().toList();
    }

    /** Returns the counters of the race detector's work. */
    public static Map<String, Long> raceCounters(RunOptions options, DetsimWorld world) {
        return switch (options.races().mode()) {
            case OFF, STALE -> Map.of();
            case NOTICE, FAIL -> Map.of(CounterNames.DETECTOR_VISITS, DetsimRaces.sampler(world).visits(),
                    CounterNames.DETECTOR_RECORDS, DetsimRaces.sampler(world).recorded());
        };
    }

    /** Returns the caches that the detector has let a second thread compute, unless their races are ignored. */
    public static List<RecomputedCache> recomputedCaches(RunOptions options, DetsimWorld world) {
        var races = new Races(options.races());
        DetsimCaches.list(world, race -> races.add(FoundRace.of(options.seed(), race)));
        return races.found().stream().map(race -> new RecomputedCache(race.memory(), race.first().thread(),
                race.first().place(), race.second().thread(), race.second().place())).toList();
    }

    /** Instruments the fields and classes that the options watch, and records their accesses. */
    public static void watchFields(RunOptions options, DetsimWorld world, EventLog events, CausalLinks links) {
        Watch watch = options.recording().map(RecordingPlan::watch).orElse(Watch.NONE);
        if (!watch.all().isEmpty() || watch.traced().isPresent()) {
            DetsimWrites.watch.accept(watch.all());
            watch.traced().ifPresent(DetsimAccessTrace.instrument);
            DetsimWrites.begin(world, events.watch(watch, links));
        }
    }
}

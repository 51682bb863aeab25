package dev.detsim.junit.engine;

import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.report.Fingerprints;
import dev.detsim.runner.shard.MergedUnits;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.shard.Scheduler;
import dev.detsim.runner.shard.SweepName;
import dev.detsim.runner.shard.Unit;
import dev.detsim.runner.sweep.Tally;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * How the seeds of this run are divided among the jobs of a scheduler.
 *
 * @param count     how many units there are
 * @param directory gets their results
 * @param own       the one that this JVM runs; empty if it is to make the report on all
 * @param knobs     what was set from outside
 */
record Units(int count, String directory, Optional<Unit> own, Knobs knobs) {
    private static final String MERGE = "merge";

    /** What the knobs say; empty if this JVM runs all seeds. */
    static Optional<Units> of(Knobs knobs, Surroundings around) {
        return knobs.count(Knob.SHARDS).stream().boxed().findFirst().map(count -> {
            var directory = knobs.text(Knob.RESULTS).orElseThrow();
            var told = knobs.text(Knob.SHARD);
            if (told.filter(MERGE::equals).isPresent()) {
                return new Units(count, directory, Optional.empty(), knobs);
            }
            var index = told.map(Integer::valueOf)
                    .or(() -> Scheduler.index(around.environment()).stream().boxed().findFirst())
                    .orElseThrow(() -> unnumbered(count));
            return new Units(count, directory, Optional.of(new Unit(index, count)), knobs);
        });
    }

    private static IllegalArgumentException unnumbered(int count) {
        return new IllegalArgumentException(
                """
                        detsim.shards is [%d], but this job has no shard number: expected a job scheduler to set one of %s. \
                        Otherwise set detsim.shard to a number from 0 to %d, or set detsim.shard=merge to report on all shards"""
                        .formatted(count, Scheduler.variables(), count - 1));
    }

    /** When most worlds of all units begin. */
    Instant date(Instant now) {
        return Results.date(directory, now);
    }

    /** Runs the own unit of a test; {@code prepare} gets the run of its seeds first. */
    Verdicts run(Trial all, Budget budget, SeedProcesses jvms, Predicate<Tally> enough,
            UnaryOperator<SimulationRun> prepare) {
        var unit = own.orElseThrow();
        var seeds = unit.of(all.plan().seeds());
        if (seeds.count() == 0) {
            return Verdicts.NONE;
        }
        var run = new SimulationRun(all.with(all.plan().with(seeds, all.plan().failures())), budget, knobs);
        return new UnitRun(prepare.apply(run), unit, results(all), name(all)).run(jvms, enough);
    }

    /** A run of a test that takes the results of its seeds from all units. */
    SimulationRun merged(Trial all, Budget budget) {
        var merged = new MergedUnits(results(all), name(all), all.plan().seeds(), count);
        var plan = all.plan().dated(all.plan().dates().but(merged.dates()));
        return new SimulationRun(all.with(plan), budget, knobs).reading(merged);
    }

    private Results results(Trial all) {
        return new Results(directory, all.subject());
    }

    /** What all units of a test have in common. */
    private SweepName name(Trial all) {
        var settings = knobs.replayed().stream().filter(setting -> setting.knob() != Knob.OUTPUT).map(Setting::toString)
                .collect(Collectors.joining(" "));
        return new SweepName("%s, %s in %d shards, detsim.failures=%d %s".formatted(all.subject().qualified(),
                all.plan().seeds(), count, all.plan().failures(), settings).strip(),
                Fingerprints.of(all.subject().type(), all.around().system()).toString(), all.plan().dates().now());
    }
}

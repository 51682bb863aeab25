package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.common.Subject;
import java.util.Comparator;
import java.util.List;

/**
 * Spreads seeds over JVMs. Each is started when it gets its first seed; one that crashes, hangs or runs out of memory costs
 * the seed that is guilty of it, and another takes its place.
 */
public final class Forks implements SeedRunner, AutoCloseable {
    private static final Comparator<Fork> IDLEST =
            Comparator.comparingInt(Fork::users).thenComparingInt(Fork::taken);

    private final List<Fork> forks;

    /** One for each of these conditions. */
    public Forks(SeedProcesses jvms, Subject subject, List<Conditions> conditions) {
        this.forks = conditions.stream().map(wanted -> new Fork(jvms, subject, wanted)).toList();
    }

    /**
     * A run in one of the JVMs.
     *
     * @param result     how it ended
     * @param conditions those of the JVM
     * @param fork       where it was
     */
    public record Ran(RunResult result, Conditions conditions, SeedRunner fork) {
    }

    /** Runs the simulation's seed in that JVM which has the least to do; its body is made there. */
    @Override
    public RunResult run(RunOptions options, SimBody body) {
        return ran(options).result();
    }

    /** The same, to be run again in the same JVM. */
    public Ran ran(RunOptions options) {
        var fork = choose();
        try {
            var result = fork.run(options);
            return new Ran(result, fork.conditions(), (again, _) -> fork.run(again));
        } finally {
            free(fork);
        }
    }

    private synchronized Fork choose() {
        var idlest = forks.stream().filter(Fork::takesMore).min(IDLEST).orElseThrow();
        idlest.take();
        return idlest;
    }

    private synchronized void free(Fork fork) {
        fork.giveBack();
    }

    /** Processor time that the JVMs have used, in nanoseconds. */
    public long cpuNanos() {
        return forks.stream().mapToLong(Fork::cpuNanos).sum();
    }

    /** Ends all JVMs. */
    @Override
    public void close() {
        forks.forEach(Fork::close);
    }
}

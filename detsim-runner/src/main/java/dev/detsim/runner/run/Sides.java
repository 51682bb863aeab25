package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Probe;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Divergence;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.Search;
import dev.detsim.runner.jvm.Side;
import dev.detsim.runner.plan.Trial;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The JVMs whose runs of one seed are compared. */
public final class Sides {
    private static final int CROWDS = 3;
    private static final String AFTER_OTHERS = ", after other seeds";

    private final Trial trial;
    private final RunOptions options;

    public Sides(Trial trial, long seed) {
        this.trial = trial;
        this.options = trial.plan().options(seed).shown(Printing.NOTHING);
    }

    /** This JVM, which has a history. */
    public Side here() {
        return used("this JVM", trial.around().runner());
    }

    /** Another one with a history. */
    public Side used(String where, SeedRunner runner) {
        return new Side(where + AFTER_OTHERS, probe -> runner.run(options.probed(probe), trial.body()));
    }

    /** One without a history: a new one for each run. */
    public Side fresh() {
        return new Side(Conditions.SAME.name(), probe -> inFresh(probe, 0));
    }

    /**
     * A new one for each run, in which other seeds of the sweep run at the same time: what worlds do to each other may happen only
     * while something is done for the first time.
     */
    private Side crowded() {
        return new Side("a fresh JVM, in parallel with other seeds",
                probe -> inFresh(probe, trial.plan().parallel() - 1));
    }

    private RunResult inFresh(Probe probe, int others) throws Side.Unavailable {
        var subject = trial.subject();
        try (var jvm = trial.around().jvms().start(subject.type(), Conditions.SAME);
                var crowd = Executors.newVirtualThreadPerTaskExecutor()) {
            LongStream.rangeClosed(1, others).mapToObj(i -> trial.plan().options(options.seed() + i))
                    .forEach(other -> crowd.submit(() -> jvm.run(subject, other)));
            return jvm.run(subject, options.probed(probe));
        } catch (ProcessDied death) {
            throw new Side.Unavailable(death);
        }
    }

    /** Where a run among others parts from one here. They meet by chance, so that it is tried a few times. */
    public Optional<Divergence> searchInCrowds() {
        return Stream.generate(() -> search(crowded(), here())).limit(trial.plan().parallel() == 1 ? 0 : CROWDS)
                .flatMap(Optional::stream).findFirst();
    }

    /** Where they part, if that can be found: a report without it is better than none. */
    public static Optional<Divergence> search(Side one, Side other) {
        try {
            return new Search(one, other).find();
        } catch (Side.Unavailable | RuntimeException unavailable) {
            return Optional.empty();
        }
    }
}

package dev.detsim.runner.sweep;

import dev.detsim.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The seeds of a sweep that have run ahead of it, in batches of one seed for each worker. The sweep counts them as its own.
 *
 * @param runs    their results, in the order of the seeds
 * @param batches the cost of each batch. The first one includes class loading
 * @param error   the exception that has kept a batch from running, and that fails the test
 */
public record FirstSeeds(List<RunResult> runs, List<SweepResult.Cost> batches, Optional<Throwable> error) {
    /** No seeds. */
    public static final FirstSeeds NONE = new FirstSeeds(List.of(), List.of(), Optional.empty());

    /** Returns a copy with another batch. */
    public FirstSeeds and(List<RunResult> more, SweepResult.Cost cost) {
        return new FirstSeeds(Stream.concat(runs.stream(), more.stream()).toList(),
                Stream.concat(batches.stream(), Stream.of(cost)).toList(), error);
    }

    /** Returns a copy with an unchecked exception. */
    public FirstSeeds endedBy(Throwable thrown) {
        return new FirstSeeds(runs, batches, Optional.of(thrown));
    }

    /** Throws that exception, if there is one. */
    public void throwError() {
        if (error.orElse(null) instanceof Error thrown) {
            throw thrown;
        } else if (error.isPresent()) {
            throw (RuntimeException) error.get();
        }
    }

    /** Returns the real time of the first batch; zero if there is none. */
    public Duration coldTime() {
        return Duration.ofNanos(batches.isEmpty() ? 0 : batches.getFirst().wallNanos());
    }

    /** Returns the real time of the fastest batch; zero if there is none. */
    public Duration warmTime() {
        return Duration.ofNanos(batches.stream().mapToLong(SweepResult.Cost::wallNanos).min().orElse(0));
    }

    /** Returns the expected time of one run in the race detector's JVM, which loads the classes again and runs at about half the speed. */
    public Duration detectorTime() {
        return coldTime().multipliedBy(2);
    }
}

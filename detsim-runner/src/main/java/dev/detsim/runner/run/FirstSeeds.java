package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.core.trace.SurveyResult;
import java.time.Duration;
import java.util.Collections;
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
public record FirstSeeds(List<RunResult> runs, List<SweepResult.Cost> batches, Optional<Throwable> error,
        Origin origin) {
    /** No seeds. */
    public static final FirstSeeds NONE = new FirstSeeds(List.of(), List.of(), Optional.empty(), Origin.ALONE);
    /** A later run is expected to take at least one of so many parts of the first run's time. */
    private static final int MOST_SPEED_UP = 20;

    /** The worlds in which the seeds have run. */
    public enum Origin {
        /** Those of the subject alone. The sweep continues with its other seeds. */
        ALONE,
        /** Those of a class that has run last in a shared world. The sweep gets no other seeds. */
        SHARED,
        /** Those of a later class, whose checks also repeat the seeds for this one. The sweep gets no other seeds. */
        BORROWED
    }

    /** Returns a copy with another batch. One that was only reused says nothing about the time of a seed. */
    public FirstSeeds and(List<RunResult> more, SweepResult.Cost cost) {
        boolean isReused = !more.isEmpty() && more.stream().allMatch(run -> run.status() == RunStatus.REUSED);
        return new FirstSeeds(Stream.concat(runs.stream(), more.stream()).toList(),
                isReused ? batches : Stream.concat(batches.stream(), Stream.of(cost)).toList(), error, origin);
    }

    /** Returns a copy with an unchecked exception. */
    public FirstSeeds endedBy(Throwable thrown) {
        return new FirstSeeds(runs, batches, Optional.of(thrown), origin);
    }

    /** Returns what the first run has shown; empty unless it was a survey. */
    public Optional<SurveyResult> survey() {
        return runs.stream().findFirst().flatMap(run -> run.recording().evidence().surveyed());
    }

    /** Returns whether the seed has decided nothing in the first run, so that all other seeds would repeat it. */
    public boolean ignoresSeed() {
        return survey().filter(survey -> survey.inputs().isEmpty()).isPresent();
    }

    /** Returns whether that run has also passed. */
    public boolean areAllAlike() {
        return ignoresSeed() && Sweep.hasEndedWell(runs.getFirst());
    }

    /** Returns whether a survey has shown that the first seed can have no data race that the detector would find. */
    public boolean sharesNoData() {
        return survey().filter(survey -> !survey.mayShareData()).isPresent();
    }

    /** Returns whether a survey has shown that only JUnit starts threads in the first seed, if anything does. */
    public boolean startsNoThread() {
        return survey().filter(survey -> !survey.inputs().contains(SeedInput.THREADS)).isPresent();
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

    /** Returns the real time of the fastest later batch, or else the part of the first that was not spent on loading classes. */
    public Duration warmTime() {
        return batches.size() > 1 ? leastTime() : Collections.max(
                List.of(leastTime(), coldTime().minusNanos(survey().map(SurveyResult::setUpNanos).orElse(0L))));
    }

    /** Returns the least that another batch is likely to take. A first batch alone says little about that. */
    public Duration leastTime() {
        return Duration.ofNanos(batches.stream().skip(1).mapToLong(SweepResult.Cost::wallNanos).min()
                .orElse(coldTime().toNanos() / MOST_SPEED_UP));
    }

    /** Returns the expected time of one run in the race detector's JVM, which loads the classes again and runs at about half the speed. */
    public Duration detectorTime() {
        return coldTime().multipliedBy(2);
    }
}

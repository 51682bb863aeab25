package dev.detsim.runner.sweep;

import dev.detsim.RunResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Announces and saves each failing seed while the sweep runs, so that an interrupted sweep loses none. */
public final class FailureLog implements Listener {
    /** Time for saving failures one by one. After it they are saved in batches, because each save rewrites the whole report. */
    private static final Duration UNBATCHED = Duration.ofSeconds(2);
    /** Pause between two batches, as a multiple of the time that the last save took. */
    private static final int PAUSE_FACTOR = 5;
    private static final Duration POLL = Duration.ofMillis(100);

    private final Listener next;
    private final Predicate<RunResult> counts;
    private final Consumer<RunResult> announce;
    private final Consumer<SweepResult> save;
    private final List<RunResult> failed = new ArrayList<>();
    private final List<RunResult> lost = new ArrayList<>();
    private final Instant began = Instant.now();
    private Instant nextBatch = began;
    private Duration spent = Duration.ZERO;
    private int saved;
    private Optional<RunResult> unannounced = Optional.empty();
    private @Nullable Tally tally;

    /**
     * Creates a log in front of another listener.
     *
     * @param counts   tells whether a failing run is a failure of the test
     * @param announce gets each such run
     * @param save     gets the result so far, as that of a cancelled sweep
     */
    public FailureLog(Listener next, Predicate<RunResult> counts, Consumer<RunResult> announce,
            Consumer<SweepResult> save) {
        this.next = next;
        this.counts = counts;
        this.announce = announce;
        this.save = save;
    }

    @Override
    public void ran(RunResult result) {
        next.ran(result);
        if ((result.tainted() || Tally.hasFailed(result)) && counts.test(result)) {
            failed.add(result);
            unannounced = Optional.of(result);
        }
    }

    @Override
    public void lost(RunResult result) {
        lost.add(result);
        unannounced = Optional.of(result);
    }

    /** Saves before it announces, so that a user who interrupts at the sight of a seed finds it in the report. */
    @Override
    public void went(Tally soFar) {
        tally = soFar;
        if (hasUnsaved() && (spent.compareTo(UNBATCHED) < 0 || Instant.now().isAfter(nextBatch))) {
            flush();
        }
        unannounced.ifPresent(announce);
        unannounced = Optional.empty();
        next.went(soFar);
    }

    @Override
    public Duration patience() {
        var wanted = next.patience();
        return hasUnsaved() && wanted.compareTo(POLL) > 0 ? POLL : wanted;
    }

    /** Saves the failures that have not been saved yet. */
    public void flush() {
        if (tally != null && hasUnsaved()) {
            var start = Instant.now();
            var isFirst = saved == 0;
            saved = failed.size() + lost.size();
            save.accept(new SweepResult(tally, new SweepResult.Failures(List.copyOf(failed), List.copyOf(lost)), true,
                    new SweepResult.Cost(Duration.between(began, start).toNanos(), 0, Optional.empty())));
            var took = Duration.between(start, Instant.now());
            // The first save also computes the fingerprint, which says nothing about later ones.
            spent = isFirst ? spent : spent.plus(took);
            nextBatch = start.plus(took.multipliedBy(1L + PAUSE_FACTOR));
        }
    }

    private boolean hasUnsaved() {
        return saved < failed.size() + lost.size();
    }
}

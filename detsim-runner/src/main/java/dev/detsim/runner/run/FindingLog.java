package dev.detsim.runner.run;

import dev.detsim.runner.finding.Occurrence;
import java.util.function.Supplier;

/** Prints and saves findings while a check runs, so that an interrupted build loses none. */
public interface FindingLog {
    /** Queues a finding. Any thread may call this method. */
    void add(Occurrence finding);

    /** Returns the command that repeats a run, which need not have failed. Any thread may call this method. */
    String commandFor(Occurrence run);

    /** Prints the queued findings up to an {@linkplain Occurrence#order order}. Returns whether some are not saved yet, and need another call. */
    boolean publish(int upTo);

    /** Returns the triage of a seed that has failed. That can take further runs, so a build that is stopped meanwhile has to list the seed. */
    default RunOutcome examine(Occurrence failed, Supplier<RunOutcome> triage) {
        return triage.get();
    }
}

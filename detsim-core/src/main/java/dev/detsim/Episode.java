package dev.detsim;

/** One round of workload, faults and checks on a cluster that is already running; see {@link Sim#episodes}. */
@FunctionalInterface
public interface Episode {
    /**
     * Runs the episode.
     *
     * @param number the number of the episode in its run, from 1. Use it to keep the data of the episodes apart
     * @throws Exception any exception, which fails the run
     */
    void run(int number) throws Exception;
}

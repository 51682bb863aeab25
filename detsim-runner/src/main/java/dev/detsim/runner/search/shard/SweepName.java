package dev.detsim.runner.search.shard;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * What the results of units must have in common to add up.
 *
 * @param sweep       the test, its seeds, the number of units and all settings that decide about runs
 * @param fingerprint what runs depend on besides: JDK, classes
 * @param date        when most worlds begin
 */
public record SweepName(String sweep, String fingerprint, Instant date) {
    private static final String FORMAT = "detsim results 1";
    private static final String SWEEP = "sweep ";
    private static final String FINGERPRINT = "fingerprint ";
    private static final String DATE = "date ";
    static final int LINES = 4;

    String text() {
        return "%s%n%s%s%n%s%s%n%s%s%n".formatted(FORMAT, SWEEP, sweep, FINGERPRINT, fingerprint, DATE, date);
    }

    /** Refuses results in {@code file} that do not add up with those of another name. */
    void checkAgainst(SweepName other, Path file) {
        if (!sweep.equals(other.sweep)) {
            throw new IllegalArgumentException(
                    """
                            detsim.results: [%s] has results of a different sweep: [%s], expected [%s]; give all shards and the merge step the same options, and use a separate directory for each sweep\
                            """
                            .formatted(file, sweep, other.sweep));
        }
        if (!fingerprint.equals(other.fingerprint)) {
            throw new IllegalArgumentException(
                    """
                            detsim.results: [%s] has the environment fingerprint [%s], but other results have [%s]: run all shards and the merge step with the same JDK, classes and version of detsim\
                            """
                            .formatted(file, fingerprint, other.fingerprint));
        }
    }

    static SweepName parse(List<String> lines) {
        if (lines.size() < LINES || !lines.getFirst().equals(FORMAT)) {
            throw new IllegalArgumentException("expected a shard's result file, with the first line [%s]"
                    .formatted(FORMAT));
        }
        return new SweepName(lines.get(1).substring(SWEEP.length()), lines.get(2).substring(FINGERPRINT.length()),
                Instant.parse(lines.get(3).substring(DATE.length())));
    }
}

package dev.detsim.runner.report;

import dev.detsim.core.trace.Location;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Notice;
import java.util.List;
import java.util.Optional;

/**
 * A likely bug in the JSON report. The components are its members there.
 *
 * @param names   the names by which {@code detsim.symptoms} can ignore it
 * @param runs    the number of runs that have shown it
 * @param check   the check of the first such run
 * @param command the command that repeats that run
 */
public record LikelyBugReport(String description, Optional<SeedReport.Cause> cause, List<String> names, long runs,
        Check check, long seed, String command) {
    /** Returns the entry of a notice. */
    public static LikelyBugReport of(Notice notice, String command) {
        var bug = notice.bug();
        var cause = bug.thrown().map(thrown -> new SeedReport.Cause(thrown.type(), Plain.text(thrown.message()),
                thrown.frames().stream().map(frame -> Location.original(frame).toString()).toList(),
                Optional.empty()));
        return new LikelyBugReport(Plain.text(bug.description()), cause, bug.names(), notice.runs(),
                notice.first().check(), notice.first().run().seed(), command);
    }
}

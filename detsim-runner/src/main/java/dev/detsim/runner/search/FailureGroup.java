package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.SymptomText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The seeds of a sweep that fail with the same {@link FailureKey}.
 *
 * @param runs at least one run, in the order of the sweep
 */
public record FailureGroup(List<RunResult> runs) {
    /** Groups failing runs, in the order of each group's first seed. */
    public static List<FailureGroup> of(Subject subject, List<RunResult> failed) {
        return failed.stream()
                .collect(Collectors.groupingBy(FailureIdentity.of(subject)::key, LinkedHashMap::new,
                        Collectors.toList()))
                .values().stream().map(FailureGroup::new).toList();
    }

    /** Returns the lines of a sweep's summary that count each failure; none if only one seed has failed. */
    static List<String> table(Subject subject, List<RunResult> failed) {
        return failed.size() < 2 ? List.of() : of(subject, failed).stream().map(group -> "  " + group.line()).toList();
    }

    /** Returns the run that gets the group's report. */
    public RunResult first() {
        return runs.getFirst();
    }

    /** Returns its size, its first seed and that seed's failure. */
    public String line() {
        return "%s: %s".formatted(runs.size() == 1 ? "seed " + first().seed()
                : "%s, from seed %d".formatted(Figures.count(runs.size(), "seed"), first().seed()),
                Failure.headline(first()))
                + SymptomText.causes(first()).map("; "::concat).collect(Collectors.joining());
    }
}

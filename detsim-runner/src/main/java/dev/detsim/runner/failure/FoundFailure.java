package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.runner.report.FailureGroup;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stage 1: a failing seed that gets a report.
 *
 * @param run   the seed's run in the sweep
 * @param failed the tests of the subject that this seed was the first to fail, each with its view of the run; empty if the subject is a single test
 */
record FoundFailure(RunResult run, Map<String, RunResult> failed) {
    Set<String> tests() {
        return failed.keySet();
    }

    /** Returns the first failing seed of a sweep, followed by each other seed that was the first to fail a test. */
    static List<FoundFailure> in(SweepResult sweep) {
        var failedTests = new LinkedHashMap<>(sweep.tally().tests());
        failedTests.values().removeIf(run -> !Tally.hasFailed(run));
        var seeds = new LinkedHashMap<Long, RunResult>();
        Stream.concat(sweep.failures().stream().limit(1), failedTests.values().stream())
                .forEach(run -> seeds.putIfAbsent(run.seed(), run));
        return seeds.values().stream().map(run -> new FoundFailure(run, failedTests.entrySet().stream()
                .filter(test -> test.getValue().seed() == run.seed())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first,
                        LinkedHashMap::new))))
                .toList();
    }

    /** Returns the first seed of each further way in which a single test has failed. */
    static List<FoundFailure> others(SweepResult sweep) {
        return !sweep.tally().tests().isEmpty() ? List.of() : FailureGroup.of(sweep.all().failed()).stream().skip(1)
                .map(group -> new FoundFailure(group.first(), Map.of())).toList();
    }
}

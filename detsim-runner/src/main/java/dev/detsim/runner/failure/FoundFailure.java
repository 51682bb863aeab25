package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.runner.verdict.Evidence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Stage 1: a failing run that gets a report.
 *
 * @param failed   the tests that get a report from this run, each with its view of the run; empty if the subject is a single test
 * @param evidence what other runs have shown about each test
 */
record FoundFailure(RunResult run, Map<String, RunResult> failed, Map<String, Evidence> evidence) {
    static FoundFailure of(RunResult run, List<String> tests, Map<String, Evidence> evidence) {
        var failed = new LinkedHashMap<String, RunResult>();
        tests.stream().filter(run.tests()::containsKey).forEach(test -> failed.put(test, run.of(test)));
        return new FoundFailure(run, failed, evidence);
    }

    Set<String> tests() {
        return failed.keySet();
    }

    OptionalLong passingSeed(String test) {
        return evidence.getOrDefault(test, Evidence.NONE).passingSeed();
    }
}

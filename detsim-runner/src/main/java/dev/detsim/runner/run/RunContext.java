package dev.detsim.runner.run;

import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.SeedProcesses;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * What the checks of one subject share.
 *
 * @param counted the names of the counters that were positive in a run of an exhaustive search; a concurrent set
 */
public record RunContext(TestRecord record, Triage triage, SeedProcesses jvms, FindingLog log,
        BooleanSupplier isCanceled,
        Set<String> counted, TimeShare time) {
}

package dev.detsim.runner.session;

import dev.detsim.runner.explain.ExplanationTime;
import dev.detsim.runner.explain.ReportedCauses;
import dev.detsim.runner.jvm.SeedProcesses;

/**
 * What all tests of a test run share.
 *
 * @param jvms    the forked JVMs that run seeds
 * @param explain the CPU time for replaying and shrinking
 * @param results the JSON report and the other result files
 * @param summary the rows of the closing table
 * @param causes  the causes that have a report
 * @param time    the real time for the checks
 */
record Resources(SeedProcesses jvms, ExplanationTime explain, ResultFiles results, RunSummary summary,
        ReportedCauses causes,
        TimeBudget time) {
}

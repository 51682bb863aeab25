package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.trace.Omission;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The results of some or all cases of a fault search. Their size depends on the number of code locations, not on that of the cases.
 *
 * @param cases    the number of first faults that were tried
 * @param pairs    the number of second faults that were tried
 * @param states   the number of disk states that were tried
 * @param sampled  the number of power failures of which only some states were tried
 * @param leftOut  the number of second faults that were not tried, by kind and code location
 * @param unfinished the number of passing runs in which a fault did not run its course, by the counter of that {@link Omission}
 * @param findings the failures, by code location and symptom
 * @param sites    what a search by call site has covered
 */
public record FaultResults(RunCounts runs, long cases, long pairs, long states, long sampled,
        Map<String, Long> leftOut,
        Map<String, Long> unfinished, Map<String, FailingCases> findings, CallSiteCoverage sites) {
    /** The results of no run. */
    public static final FaultResults NONE = new FaultResults(RunCounts.NONE, 0, 0, 0, 0, Map.of(), Map.of(), Map.of());

    /** Creates results without call sites. */
    FaultResults(RunCounts runs, long cases, long pairs, long states, long sampled, Map<String, Long> leftOut,
            Map<String, Long> unfinished, Map<String, FailingCases> findings) {
        this(runs, cases, pairs, states, sampled, leftOut, unfinished, findings, CallSiteCoverage.NONE);
    }

    /** Returns a copy with this coverage. */
    FaultResults covering(CallSiteCoverage covered) {
        return new FaultResults(runs, cases, pairs, states, sampled, leftOut, unfinished, findings, covered);
    }

    /** Returns the results of both. */
    public FaultResults plus(FaultResults other) {
        return new FaultResults(runs.plus(other.runs), cases + other.cases, pairs + other.pairs, states + other.states,
                sampled + other.sampled,
                merged(leftOut, other.leftOut, Long::sum), merged(unfinished, other.unfinished, Long::sum),
                merged(findings, other.findings, FailingCases::plus), sites.plus(other.sites));
    }

    /** Returns the findings in the order of their first cases. */
    public List<FailingCases> inOrder() {
        return findings.values().stream().sorted(Comparator.comparingInt(FailingCases::order)).toList();
    }

    static <V> Map<String, V> merged(Map<String, V> one, Map<String, V> other, BinaryOperator<V> sum) {
        if (other.isEmpty()) {
            return one;
        }
        var all = new TreeMap<>(one);
        other.forEach((key, value) -> all.merge(key, value, sum));
        return all;
    }
}

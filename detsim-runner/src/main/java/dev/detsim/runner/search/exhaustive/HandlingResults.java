package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.trace.HandlingBug;
import dev.detsim.runner.finding.Bug;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * The results of a search of error handling, or of one shard's part of it.
 *
 * @param findings the worst bug of each place, by its identity
 * @param seen     the IDs of the call stacks without an error, each with its place
 * @param tried    those that got an error
 * @param runs the number of runs, with and without an error
 * @param left     the number of cases that have not run
 * @param gaps     what the search had to leave out, by reason
 * @param handlers the handlers that have caught an I/O error, as class and line
 * @param outputs  the directories and jars of the main code that has made calls
 */
public record HandlingResults(Map<String, Found> findings, Map<Long, String> seen, Set<Long> tried, long runs,
        long cases, long left,
        Map<Gap, Set<String>> gaps, Set<String> handlers, Set<String> outputs) {
    /**
     * A bug, and the first case that has shown it.
     *
     * @param owner the ID of the subject that has the test of that case
     * @param plan  the text of a plan that fails with the bug
     */
    public record Found(Bug.Handling bug, String owner, String plan, long cases) {
        Found plus(Found other) {
            Found worse = HandlingBug.WORST_FIRST.compare(bug.details(), other.bug.details()) <= 0 ? this : other;
            return new Found(worse.bug, worse.owner, worse.plan, cases + other.cases);
        }
    }

    /** The reasons why a test or a case is missing. Each has a noun, and the rest of a sentence about some of them. */
    public enum Gap {
        FAILS("test", "did not pass without an error, and got none"),
        FAILS_ALONE("test", "did not pass alone, and could get errors only in a run of the whole class"),
        ESCAPES("test", "got no error, because a handler could change real files through Detsim.escape"),
        SLOW("test", "took too long for this budget, and got no error"),
        UNLISTED("selection", "of tests did not run in time; raise detsim.budget, or select fewer tests"),
        MISSED("case", "did not reach the call"),
        UNJUDGED("case", "could not be judged"),
        OPAQUE("call", "could not be decoded or attributed, and may have side effects that are not compared");

        final String noun;
        final String text;

        Gap(String noun, String text) {
            this.noun = noun;
            this.text = text;
        }
    }

    /** Returns the results of two shards. Each has seen all call stacks. */
    public HandlingResults plus(HandlingResults other) {
        return new HandlingResults(merged(findings, other.findings, Found::plus),
                merged(seen, other.seen, (one, _) -> one),
                union(tried, other.tried), runs + other.runs, cases + other.cases, left + other.left,
                merged(gaps, other.gaps, HandlingResults::union), union(handlers, other.handlers),
                union(outputs, other.outputs));
    }

    /** Returns the findings, the worst first. */
    public List<Found> worstFirst() {
        return findings.values().stream()
                .sorted(Comparator.comparing((Found found) -> found.bug.details(), HandlingBug.WORST_FIRST)
                        .thenComparing(found -> found.bug.identity()))
                .toList();
    }

    private static <K, V> Map<K, V> merged(Map<K, V> one, Map<K, V> other, BinaryOperator<V> sum) {
        var all = new TreeMap<>(one);
        other.forEach((key, value) -> all.merge(key, value, sum));
        return all;
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        var all = new TreeSet<>(one);
        all.addAll(other);
        return all;
    }
}

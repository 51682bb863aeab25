package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.search.Omissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a search by call site has covered.
 *
 * @param seen    the places of the call stacks that its runs have reached, by the IDs of those stacks
 * @param tried   the stacks at which it has injected a fault
 * @param sampled those at which only some calls get faults
 * @param seeds   the number of its runs with random faults
 * @param left    the number of cases that it knew and did not run
 * @param restarts the number of those that restart a process which has survived a disk fault
 * @param missed  the number of cases whose run did not repeat the call that was to get the fault
 * @param deepest the largest number of faults that it has placed in one run
 * @param down    the largest number of nodes that were down at once, by the number of targets
 * @param notJudged the name and the command of each run that was cut off
 * @param passing the number of simple passing runs in which servers have logged each error, by its ID
 */
public record CallSiteCoverage(Map<Long, String> seen, Set<Long> tried, Set<Long> sampled, long seeds, long left,
        long restarts,
        long missed,
        int deepest,
        Map<Integer, Long> down, List<String> notJudged, Map<String, Long> passing) {
    /** Maximum number of runs that were cut off whose commands are repeated in the summary. */
    private static final int MOST_NOT_JUDGED = 3;
    static final CallSiteCoverage NONE =
            new CallSiteCoverage(Map.of(), Set.of(), Set.of(), 0, 0, 0, 0, 0, Map.of(), List.of(), Map.of());

    CallSiteCoverage plus(CallSiteCoverage other) {
        var most = new TreeMap<>(down);
        other.down.forEach((targets, nodes) -> most.merge(targets, nodes, Math::max));
        var reached = new HashMap<>(other.seen);
        reached.putAll(seen);
        return new CallSiteCoverage(Map.copyOf(reached), union(tried, other.tried), union(sampled, other.sampled),
                seeds + other.seeds,
                left + other.left, restarts + other.restarts, missed + other.missed,
                Math.max(deepest, other.deepest), most,
                Stream.concat(notJudged.stream(), other.notJudged.stream()).toList(),
                FaultResults.merged(passing, other.passing, Long::sum));
    }

    private static Set<Long> union(Set<Long> one, Set<Long> other) {
        return other.isEmpty() ? one
                : Stream.concat(one.stream(), other.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the number of places to which some call stacks belong. */
    static long places(Map<Long, String> seen, Set<Long> stacks) {
        return stacks.stream().filter(seen::containsKey).map(seen::get).distinct().count();
    }

    private Stream<String> cutOff() {
        if (notJudged.isEmpty()) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of("not judged: " + Figures.count(notJudged.size(), "run") + " that detsim.budget has cut off"
                        + (notJudged.size() > MOST_NOT_JUDGED ? "; the warnings above have all of them" : "")),
                notJudged.stream().limit(MOST_NOT_JUDGED).flatMap(String::lines).map("  "::concat));
    }

    private Stream<String> sample() {
        return sampled.isEmpty() ? Stream.empty()
                : Stream.of("only a sample of the calls at " + Figures.count(sampled.size(), "call stack")
                        + ". In a short test, the search [faults] tries each call");
    }

    private Stream<String> restartsLeft() {
        return restarts == 0 ? Stream.empty()
                : Stream.of("not restarted yet: " + Figures.count(restarts, "case")
                        + " in which a process survived a disk fault");
    }

    private Stream<String> missedCalls() {
        return missed == 0 ? Stream.empty()
                : Stream.of(Figures.count(missed, "case")
                        + " did not reach the intended call, because the run differed from the one that had listed it");
    }

    private Optional<String> casesLeft(FaultResults results, boolean isOutOfTime, int limit) {
        return left == 0 ? Optional.empty()
                : Optional.of(Figures.count(left, "case") + (left == 1 ? " is" : " are") + " left, because "
                        + whyLeft(results, isOutOfTime, limit));
    }

    private Stream<String> gaps(FaultResults results) {
        return Stream.of(sample(), restartsLeft(), missedCalls(), cutOff(), Omissions.mostDown(down),
                FaultCoverage.unfinished(results)).flatMap(lines -> lines);
    }

    /** Returns what the search has not covered. */
    Stream<String> leftOut(FaultResults results, boolean isOutOfTime, int limit) {
        return Stream.concat(casesLeft(results, isOutOfTime, limit).stream(), gaps(results));
    }

    private String whyLeft(FaultResults results, boolean isOutOfTime, int limit) {
        if (isOutOfTime) {
            return "the time ran out";
        } else if (results.cases() >= limit) {
            return "of limit:" + limit;
        }
        return left <= notJudged.size() ? "of the time limit for one run" : "the search has ended early";
    }

    /** Returns the result, followed by indented details. */
    List<String> lines(FaultResults results, boolean isOutOfTime, int limit) {
        String end = casesLeft(results, isOutOfTime, limit)
                .orElse("no case is left" + (sampled.isEmpty() ? "" : " in the sample"));
        var details = Stream.of(
                "places: %s seen, %s tried; call stacks: %s seen, %s tried".formatted(
                        Figures.count(places(seen, seen.keySet())), Figures.count(places(seen, tried)),
                        Figures.count(seen.size()), Figures.count(tried.size())),
                Figures.count(results.cases(), "case")
                        + (deepest > 1 ? ", with up to " + deepest + " faults at call sites; " : "; ") + end);
        return Stream.concat(
                Stream.of("search by call site, %s%s: %s".formatted(Figures.count(results.runs().total(), "run"),
                        seeds == 0 ? "" : " including " + Figures.count(seeds, "seed"), results.runs().text())),
                Stream.concat(details, gaps(results)).map("  "::concat))
                .toList();
    }
}

package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.run.RunOutcome;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The number of a search's runs of each kind. */
public record RunCounts(Map<RunOutcome.Kind, Long> byKind) {
    static final RunCounts NONE = new RunCounts(Map.of());

    static RunCounts of(RunOutcome outcome) {
        return new RunCounts(Map.of(outcome.kind(), 1L));
    }

    RunCounts plus(RunCounts other) {
        var sum = new TreeMap<>(byKind);
        other.byKind.forEach((kind, count) -> sum.merge(kind, count, Long::sum));
        return new RunCounts(sum);
    }

    public long count(RunOutcome.Kind kind) {
        return byKind.getOrDefault(kind, 0L);
    }

    public long total() {
        return byKind.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns a text such as {@code all pass}, or {@code 3 passed, 2 ended in a failed assumption}. */
    public String text() {
        if (count(RunOutcome.Kind.PASSED) == total()) {
            return "all pass";
        }
        return Stream.of(RunOutcome.Kind.values())
                .filter(kind -> count(kind) > 0
                        && (kind != RunOutcome.Kind.PASSED || count(RunOutcome.Kind.FAILED) == 0))
                .map(kind -> Figures.count(count(kind)) + switch (kind) {
                    case FAILED -> " failed";
                    case CUT_OFF -> " cut off";
                    case REFUSED -> " could not be simulated";
                    case KNOWN -> " had a known failure";
                    case PASSED -> " passed";
                    case ABORTED -> " ended in a failed assumption";
                }).collect(Collectors.joining(", "));
    }
}

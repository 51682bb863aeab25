package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.runner.identity.FailureKey;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Plain;
import dev.detsim.runner.trial.CaseFiles;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The count of a search's cases that have their last fault at the same code location, and fail in the same way.
 *
 * @param order    the index of the first such case
 * @param location the faults of that case and their code locations, in words
 * @param headline the failure of that case
 * @param plan     the text of its plan
 */
public record FailingCases(int order, long cases, String location, FailureKey key, String headline, String plan) {

    /** Maximum number of code locations that are shown for one failure. */
    public static final int MOST_LOCATIONS = 5;

    static FailingCases of(int order, String location, FailureKey key, RunResult run, String plan) {
        return new FailingCases(order, 1, location, key,
                Stream.concat(Stream.of(Failure.headline(run)), Failure.causes(run).limit(1))
                        .collect(Collectors.joining("\n  ")),
                plan);
    }

    FailingCases plus(FailingCases other) {
        var first = order <= other.order ? this : other;
        return new FailingCases(first.order, cases + other.cases, first.location, first.key, first.headline,
                first.plan);
    }

    /** Returns an indented paragraph for each failure. One bug often shows at many code locations, and must not hide a rarer one. */
    public static Stream<String> describe(List<FailingCases> inOrder, int mostLocations, CaseFiles files) {
        return inOrder.stream()
                .collect(Collectors.groupingBy(FailingCases::key, LinkedHashMap::new, Collectors.toList())).values()
                .stream()
                .map(group -> paragraph(group, mostLocations, files));
    }

    private static String paragraph(List<FailingCases> group, int mostLocations, CaseFiles files) {
        var text = new StringJoiner("\n    ", "  ", "");
        text.add(Figures.count(group.stream().mapToLong(FailingCases::cases).sum(), "failing case") + ": "
                + group.getFirst().headline);
        group.stream().limit(mostLocations)
                .forEach(each -> text.add(Figures.count(each.cases) + " with " + each.location));
        if (group.size() > mostLocations) {
            text.add("and others at " + Figures.count(group.size() - mostLocations, "more location"));
        }
        Path first = files.of(group.getFirst().plan);
        text.add("plan: " + first);
        var others = IntStream.range(1, Math.min(group.size(), mostLocations))
                .mapToObj(index -> files.beside(first, index + 1, group.get(index).plan).getFileName()).toList();
        if (!others.isEmpty()) {
            text.add("for the other locations, in the same directory: " + others.getFirst()
                    + (others.size() > 1 ? " to " + others.getLast() : ""));
        }
        return Plain.text(text.toString());
    }
}

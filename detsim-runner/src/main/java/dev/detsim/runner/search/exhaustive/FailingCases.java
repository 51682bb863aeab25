package dev.detsim.runner.search.exhaustive;

import dev.detsim.RunResult;
import dev.detsim.core.symptom.Forms;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.finding.FailureProfile;
import dev.detsim.runner.plan.CaseFiles;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The count of a search's cases that have their last fault at the same place, and fail in the same way.
 *
 * @param order    the index of the first such case with the fewest faults
 * @param faults   the number of faults in that case, if the search lists them
 * @param headline the failure of that case
 * @param plan     the text of its plan
 */
public record FailingCases(int order, long cases, CaseLabel label, int faults, FailureKey key, FailureProfile profile,
        String headline,
        String plan) {

    /** Maximum number of code locations that are shown for one failure. */
    private static final int MOST_LOCATIONS = 5;
    private static final Comparator<FailingCases> SIMPLEST =
            Comparator.comparingInt(FailingCases::faults).thenComparingInt(FailingCases::order);

    static FailingCases of(int order, CaseLabel label, FailureIdentity identity, RunResult run, String plan) {
        return new FailingCases(order, 1, label, run.recording().evidence().survey().callSites().faults().size(),
                identity.key(run), identity.profile(run),
                Stream.concat(Stream.of(Failure.headline(run)), Failure.causes(run))
                        .collect(Collectors.joining("\n  ")),
                plan);
    }

    FailingCases plus(FailingCases other) {
        return Collections.min(List.of(this, other), SIMPLEST).times(cases + other.cases);
    }

    /** Returns a text that is equal for the cases that are counted together. Cases of the search by call site must agree in all that can group them. */
    String id() {
        if (faults == 0) {
            return label.place() + "\n" + key;
        }
        return List.of(label.place(), key, label.triggers(), profile.causes().isEmpty() ? "" : Forms.of(symptom()),
                Stream.concat(profile.causes().stream(), profile.errors().stream()).map(FailureProfile.Cause::id)
                        .toList())
                .toString();
    }

    /** Returns the first line of its failure. */
    String symptom() {
        return headline.lines().findFirst().orElse("");
    }

    /** Returns an indented paragraph for each failure. One bug often shows at many code locations, and must not hide a rarer one. */
    public static Stream<String> describe(List<FailingCases> inOrder, CaseFiles files) {
        return inOrder.stream()
                .collect(Collectors.groupingBy(FailingCases::key, LinkedHashMap::new, Collectors.toList())).values()
                .stream()
                .map(group -> paragraph(group, MOST_LOCATIONS, files));
    }

    /** Returns the first failure of a group, and at most so many of its locations and of its other symptoms. It saves the plans of those locations. */
    static String paragraph(List<FailingCases> group, int most, CaseFiles files) {
        var text = new StringJoiner("\n    ", "  ", "");
        text.add(Figures.count(total(group), "failing case") + ": " + group.getFirst().headline);
        var locations = merged(group, each -> each.label.place());
        locations.stream().limit(most)
                .forEach(each -> text.add(Figures.count(each.cases) + " with " + each.label.text()));
        if (locations.size() > most) {
            text.add("and others at " + Figures.count(locations.size() - most, "more location"));
        }
        var symptoms = merged(group, each -> Forms.of(each.symptom()));
        symptoms.stream().skip(1).limit(most)
                .forEach(each -> text.add(Figures.count(each.cases) + " with the symptom: " + each.symptom()));
        if (symptoms.size() - 1 > most) {
            text.add("and " + Figures.count(symptoms.size() - 1 - most, "more symptom"));
        }
        Path first = files.of(group.getFirst().plan);
        text.add("plan: " + first);
        var others = IntStream.range(1, Math.min(locations.size(), most))
                .mapToObj(index -> files.beside(first, index + 1, locations.get(index).plan).getFileName()).toList();
        if (!others.isEmpty()) {
            text.add("for the other locations, in the same directory: " + others.getFirst()
                    + (others.size() > 1 ? " to " + others.getLast() : ""));
        }
        return Plain.text(text.toString());
    }

    static long total(List<FailingCases> group) {
        return group.stream().mapToLong(FailingCases::cases).sum();
    }

    /** Returns the simplest entry with each key, with the count of all of them. */
    private static List<FailingCases> merged(List<FailingCases> group, Function<FailingCases, String> key) {
        return group.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values()
                .stream()
                .map(alike -> Collections.min(alike, SIMPLEST).times(total(alike))).toList();
    }

    private FailingCases times(long count) {
        return new FailingCases(order, count, label, faults, key, profile, headline, plan);
    }
}

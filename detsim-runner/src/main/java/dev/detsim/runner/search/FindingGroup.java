package dev.detsim.runner.search;

import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Plain;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The findings with one symptom. One bug often shows at many code locations, and must not hide a rarer one.
 *
 * @param findings at least one, in the order of their first cases
 */
public record FindingGroup(List<Finding> findings) {
    private static final int MOST_LOCATIONS = 5;

    /** Groups findings that are in the order of their first cases. */
    public static List<FindingGroup> of(List<Finding> findings) {
        return findings.stream()
                .collect(Collectors.groupingBy(Finding::symptom, LinkedHashMap::new, Collectors.toList())).values()
                .stream()
                .map(FindingGroup::new).toList();
    }

    /** Returns the finding whose plan stands for the group. */
    public Finding first() {
        return findings.getFirst();
    }

    /** Returns its indented lines in the summary of a search. */
    public String text(Path plan) {
        var text = new StringJoiner("\n    ", "  ", "");
        text.add(Figures.count(findings.stream().mapToLong(Finding::cases).sum(), "failing case") + ": "
                + first().headline());
        findings.stream().limit(MOST_LOCATIONS)
                .forEach(finding -> text.add(Figures.count(finding.cases()) + " with " + finding.location()));
        if (findings.size() > MOST_LOCATIONS) {
            text.add("and others at " + Figures.count(findings.size() - MOST_LOCATIONS, "more location"));
        }
        return Plain.text(text.add("plan: " + plan).toString());
    }
}

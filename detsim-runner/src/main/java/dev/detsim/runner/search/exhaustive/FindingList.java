package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Remedy;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.plan.PlanFile;
import dev.detsim.runner.plan.Trial;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The findings of a search by call site, the worst first. The console gets a line for each and details of the first few; a file gets everything. */
public final class FindingList {
    /** Number of findings whose details and reports the console shows. */
    public static final int MOST_SHOWN = 3;
    /** Maximum number of a finding's places, and of its symptoms, on the console. */
    private static final int SHOWN_PLACES = 3;
    /** The same in the file. Each place gets a plan. */
    private static final int SAVED_PLACES = 100;
    /** Maximum number of characters of a finding's line on the console. */
    private static final int LONGEST_LINE = 240;

    private final List<CaseGroup> groups;

    /** Groups the failing cases of a search. */
    public FindingList(FaultResults results) {
        groups = CaseGroup.of(results.inOrder(), results.sites().passing());
    }

    /** Returns the position in the search of the case that stands for each finding. */
    public List<Integer> leadingCases() {
        return groups.stream().map(group -> group.members().getFirst().order()).toList();
    }

    /** Prints the findings before and after the lines that state what the search has covered. */
    public void print(Trial trial, List<String> coverage, CaseFiles files) {
        if (groups.isEmpty()) {
            trial.say(String.join("\n", coverage));
            return;
        }
        trial.say(Plain.text(lines(LONGEST_LINE)));
        trial.say(String.join("\n", coverage));
        details(SHOWN_PLACES, files).limit(MOST_SHOWN).forEach(trial::print);
        trial.around().replays().path(trial.subject(), trial.plan().seeds().at(0)).map(stem -> stem + "-findings.txt")
                .ifPresentOrElse(file -> {
                    PlanFile.write(file,
                            Stream.concat(Stream.of(lines(Integer.MAX_VALUE)), details(SAVED_PLACES, files))
                                    .map(Plain::text)
                                    .collect(Collectors.joining("\n\n", "", "\n")));
                    trial.print("  all findings, with their places and plans: " + file);
                }, () -> details(SHOWN_PLACES, files).skip(MOST_SHOWN).forEach(trial::print));
    }

    private String lines(int longest) {
        return IntStream.range(0, groups.size())
                .mapToObj(
                        index -> "\n  %d. %s".formatted(index + 1, Remedy.shortened(groups.get(index).line(), longest)))
                .collect(Collectors.joining("",
                        Figures.count(groups.size(), "finding") + (groups.size() > 1 ? ", the worst first:" : ":"),
                        ""));
    }

    private Stream<String> details(int mostPlaces, CaseFiles files) {
        return IntStream.range(0, groups.size()).mapToObj(index -> "  finding %d, %s".formatted(index + 1,
                FailingCases.paragraph(groups.get(index).members(), mostPlaces, files).stripLeading()));
    }
}

package dev.detsim.runner.finding;

import dev.detsim.core.run.RewriteGaps;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The lines of a summary that name the code that ran without scheduling points, with one line for each cause. */
public final class GapNotice {
    /** Maximum number of classes or methods that one line names. */
    private static final int MOST_NAMED = 5;

    private GapNotice() {
    }

    /** Returns the lines for all code that this JVM and its forks have loaded so far. */
    public static List<String> lines() {
        return lines(RewriteGaps.all());
    }

    /** Returns the warning lines for these notes. */
    public static List<String> lines(List<String> notes) {
        return sentences(notes).stream().map(Plain.WARNING::concat).toList();
    }

    /** Returns each sentence of these notes once, with all its subjects. */
    public static List<String> sentences(List<String> notes) {
        Map<String, List<String>> places = new TreeMap<>();
        for (var note : notes) {
            var end = note.indexOf('\n');
            places.computeIfAbsent(note.substring(0, end), _ -> new ArrayList<>()).add(note.substring(end + 1));
        }
        return places.entrySet().stream()
                .map(cause -> cause.getKey().replace("%s", named(cause.getValue())))
                .toList();
    }

    private static String named(List<String> places) {
        var more = places.size() - MOST_NAMED;
        return more <= 0 ? String.join(", ", places)
                : String.join(", ", places.subList(0, MOST_NAMED)) + " and " + Figures.count(more) + " more";
    }
}

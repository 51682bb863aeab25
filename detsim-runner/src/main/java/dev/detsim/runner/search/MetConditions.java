package dev.detsim.runner.search;

import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.jvm.launch.ConditionLedger;
import dev.detsim.runner.jvm.launch.ConditionLedger.Entry;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.run.Spread;
import dev.detsim.runner.run.Tally;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the seeds that meet each {@code Detsim.sometimes} and {@code reachable}, for the summary and for {@code detsim.conditions}. */
public final class MetConditions {
    /** Maximum number of conditions in the summary of a sweep. */
    private static final int MOST_NAMED = 5;

    private MetConditions() {
    }

    /** Returns the line of the summary with the conditions that the fewest seeds have met. */
    static Optional<String> line(Tally tally) {
        var met = entries(tally).stream().filter(entry -> entry.seeds() > 0)
                .sorted(Comparator.comparingLong(Entry::seeds)).toList();
        return met.isEmpty() ? Optional.empty()
                : Optional.of(met.stream().limit(MOST_NAMED)
                        .map(entry -> "[" + entry.name() + "] in " + Figures.count(entry.seeds(), "seed"))
                        .collect(Collectors.joining("; ", "  conditions met: ",
                                met.size() > MOST_NAMED ? "; and " + (met.size() - MOST_NAMED) + " more" : "")));
    }

    /** Adds the conditions of a sweep to the ledger. */
    static void record(Tally tally, Settings settings, Properties system) {
        if (settings.execution().requiresConditions()) {
            ConditionLedger.add(system, entries(tally));
        }
    }

    /** Adds the conditions of the loaded classes and of the tests' main code to the ledger. Returns a warning if no test framework reads one. */
    public static Optional<String> require(Collection<Class<?>> tests, Settings settings, Properties system) {
        if (!settings.execution().requiresConditions()) {
            return Optional.empty();
        }
        var places = Stream.of(AssertionPlaces.all(), MainConditions.of(tests)).flatMap(all -> all.entrySet().stream())
                .filter(place -> isCondition(place.getKey()))
                .map(place -> new Entry(shown(place.getKey()),
                        place.getValue().getFileName() + ":" + place.getValue().getLineNumber(), false, 0))
                .toList();
        return ConditionLedger.add(system, places) ? Optional.empty()
                : Optional.of(Plain.WARNING + "detsim.conditions=fail has no effect without JUnit 5.8 or later");
    }

    private static List<Entry> entries(Tally tally) {
        var met = tally.everCounted();
        return Stream.concat(tally.counters().keySet().stream(), met.stream()).filter(MetConditions::isCondition)
                .sorted().distinct()
                .map(name -> new Entry(shown(name), "", met.contains(name),
                        Optional.ofNullable(tally.counters().get(name)).map(Spread::positive).orElse(0L)))
                .toList();
    }

    private static String shown(String counter) {
        return Plain.line(Secrets.mask(counter));
    }

    private static boolean isCondition(String counter) {
        return counter.startsWith(TestConditions.PREFIX) || counter.startsWith("reachable ");
    }
}

package dev.detsim.runner.output;

import dev.detsim.ErrorHandlingError;
import dev.detsim.SymptomError;
import dev.detsim.runner.common.plugin.StoredOptions;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.sweep.DataRaceError;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Upgrades the entries of a JSON report of the first version, which has three lists in place of {@code findings}. */
final class OlderReports {
    private OlderReports() {
    }

    /** Returns the entry of a test in the current format. Each failing run becomes a finding, because the report does not say which belong together. */
    static Map<String, Object> upgrade(Map<String, Object> stored) {
        var test = new LinkedHashMap<>(stored);
        if (test.get("knobs") instanceof Map<?, ?> options) {
            test.put("knobs", StoredOptions.upgrade(options.entrySet().stream()
                    .collect(Collectors.toMap(option -> String.valueOf(option.getKey()),
                            option -> String.valueOf(option.getValue())))));
        }
        if (test.containsKey("failures")) {
            test.put("findings", Stream.of(objects(test.remove("failures")).map(OlderReports::ofFailure),
                    objects(test.remove("likelyBugs")).map(OlderReports::ofNotice),
                    objects(test.remove("races")).map(OlderReports::ofRace)).flatMap(findings -> findings).toList());
        }
        return test;
    }

    private static Stream<Map<?, ?>> objects(@Nullable Object list) {
        return list instanceof List<?> items ? items.stream().map(OlderReports::members) : Stream.empty();
    }

    private static Map<?, ?> members(@Nullable Object object) {
        return object instanceof Map<?, ?> members ? members : Map.of();
    }

    private static Map<String, Object> ofFailure(Map<?, ?> run) {
        var kind = Map
                .of(ErrorHandlingError.class.getName(), Bug.Kind.ERROR_HANDLING, SymptomError.class.getName(),
                        Bug.Kind.SYMPTOM,
                        DataRaceError.class.getName(), Bug.Kind.DATA_RACE)
                .getOrDefault(String.valueOf(members(run.get("cause")).get("exception")), Bug.Kind.EXCEPTION);
        var finding = finding(kind, Finding.Level.FAILURE, run);
        finding.put("description", String.valueOf(run.get("headline")));
        Optional.ofNullable(members(run.get("takes")).get("plan")).ifPresent(plan -> finding.put("plan", plan));
        finding.put("failingRuns", List.of(run));
        finding.put("upgraded", true);
        return finding;
    }

    private static Map<String, Object> ofNotice(Map<?, ?> notice) {
        return finding(
                Check.ERROR_HANDLING.toString().equals(notice.get("check")) ? Bug.Kind.ERROR_HANDLING
                        : Bug.Kind.SYMPTOM,
                Finding.Level.NOTICE, notice);
    }

    private static Map<String, Object> ofRace(Map<?, ?> race) {
        var finding = finding(Bug.Kind.DATA_RACE, Finding.Level.NOTICE, race);
        finding.putAll(Map.of("description", "a data race on " + race.get("memory"), "check", Check.RACES.toString(),
                "race", race,
                "place", String.valueOf(members(race.get("first")).get("place"))));
        return finding;
    }

    private static Map<String, Object> finding(Bug.Kind kind, Finding.Level level, Map<?, ?> stored) {
        var finding = new TreeMap<String, Object>(
                Map.of("kind", kind.toString(), "level", level.toString(), "check", Check.SEEDS.toString(),
                        "runs", BigDecimal.ONE, "names", List.of(), "failingRuns", List.of()));
        Stream.of("description", "check", "seed", "runs", "command", "plan", "cause", "names")
                .forEach(name -> Optional.ofNullable(stored.get(name)).ifPresent(value -> finding.put(name, value)));
        if (members(stored.get("cause")).get("at") instanceof List<?> frames && !frames.isEmpty()) {
            finding.put("place", frames.getFirst());
        }
        return finding;
    }
}

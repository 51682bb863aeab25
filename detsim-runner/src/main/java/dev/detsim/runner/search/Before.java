package dev.detsim.runner.search;

import dev.detsim.ErrorHandlingError;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.finding.BaselineEntry;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.plan.PlanFile;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a subject failed before a change.
 *
 * @param subject  its qualified name
 * @param seeds    how many seeds ran
 * @param failed   the listed seeds that failed, with their start dates as far as these may matter
 * @param plans    the plans of the failures that no seed repeats
 * @param options  the options of that build, by name
 * @param symptoms what the failures looked like
 */
public record Before(String subject, SeedCounts seeds, Map<Long, Optional<Instant>> failed, List<String> plans,
        Map<String, String> options,
        Set<Symptom> symptoms) {
    /**
     * The size of a sweep.
     *
     * @param planned the number of seeds that were asked for; 0 if that is unknown, or if time was the limit
     * @param next    the first seed that was not planned
     */
    public record SeedCounts(long ran, long planned, long next, long failures) {
    }

    /** A failed test, the class of its exception, and the identifiers of its baseline entries. Those of an older report are left out, because new entries have others. */
    public record Symptom(String test, String exception, List<?> ids) {
    }

    /** Reads the entries of one subject, of which there is at least one. */
    public static Before of(List<Map<String, Object>> tests) {
        var options = new TreeMap<String, String>();
        var failed = new TreeMap<Long, Optional<Instant>>();
        var plans = new LinkedHashSet<String>();
        var symptoms = new HashSet<Symptom>();
        for (var test : tests) {
            if (!(test.get("seeds") instanceof Map<?, ?> && test.get("findings") instanceof List<?> findings)) {
                throw new IllegalArgumentException("a test has no [seeds] or [findings] member");
            }
            members(test.get("knobs")).forEach((name, value) -> options.put(name.toString(), String.valueOf(value)));
            for (var finding : findings.stream().map(Before::members).toList()) {
                list(finding.get("failingRuns")).stream().map(Before::members).forEach(failure -> {
                    plan(failure, options).ifPresentOrElse(plans::add, () -> failed.put(number(failure.get("seed")),
                            Optional.ofNullable(failure.get("date")).map(date -> Instant.parse(date.toString()))));
                    symptoms.add(new Symptom(String.valueOf(test.get("test")),
                            String.valueOf(members(failure.get("cause")).get("exception")),
                            finding.containsKey("upgraded") ? List.of() : list(failure.get("ids"))));
                });
            }
        }
        var seeds =
                new SeedCounts(most(tests, "ran"), isOfPlan(options) ? 0 : most(tests, "planned"), most(tests, "next"),
                        Math.max(failed.size(), most(tests, "failed")));
        return new Before(String.valueOf(tests.getFirst().get("subject")), seeds, failed, List.copyOf(plans), options,
                symptoms);
    }

    /** Prefers the shrunk plan, whose variants come closer to the bug. An older report has only that plan, or the name of a file. */
    private static Optional<String> plan(Map<?, ?> failure, Map<String, String> options) {
        if (!failure.containsKey("plan") && !isOfPlan(options)) {
            return Optional.empty();
        }
        return Stream.of(members(failure.get("takes")), failure).flatMap(owner -> Stream.ofNullable(owner.get("plan")))
                .map(Object::toString)
                .findFirst().or(() -> Optional.ofNullable(options.get(Knob.PLAN.key())).map(Path::of)
                        .filter(Files::isRegularFile).map(PlanFile::given));
    }

    /** An older report lists the failure of a search as that of a replayed plan. */
    private static boolean isOfPlan(Map<String, String> options) {
        return options.containsKey(Knob.PLAN.key());
    }

    private static Map<?, ?> members(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private static List<?> list(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    private static long most(List<Map<String, Object>> tests, String member) {
        return tests.stream().map(test -> members(test.get("seeds")))
                .filter(seeds -> seeds.containsKey(member) || !member.equals("planned"))
                .mapToLong(seeds -> number(seeds.get(member))).max().orElse(0);
    }

    private static long number(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.longValueExact();
        }
        throw new IllegalArgumentException("it has [%s] where a number is required".formatted(value));
    }

    /** Returns whether it has a failing seed or plan. */
    public boolean hasRuns() {
        return !failed.isEmpty() || !plans.isEmpty();
    }

    /** Returns whether an entry of the baseline may excuse one of these failures, which would make any fix look right. */
    public boolean isExcusedBy(BaselineEntry entry) {
        // The entry of a bug in error handling names the main code, and not a test.
        return symptoms.stream()
                .filter(symptom -> entry.mayBeFor(symptom.test)
                        || symptom.exception.equals(ErrorHandlingError.class.getName()))
                .anyMatch(symptom -> FailureIdentity.mayExcuse(entry, symptom.exception, symptom.ids));
    }

    /** Returns the number of new seeds: as many as were asked for or else the {@code usual} number, and enough to tell a fix from chance. */
    public int newSeeds(int usual) {
        long wanted = seeds.planned > 0 ? seeds.planned : Math.max(usual, seeds.ran);
        return (int) Math.min(Integer.MAX_VALUE - 1,
                Math.max(wanted, seeds.failures == 0 ? 0 : Chances.enough(seeds.failures, seeds.ran)));
    }
}

package dev.detsim.runner.fix;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How the seeds of a subject ended before a change.
 *
 * @param ran     how many ended
 * @param planned how many there were to be
 * @param next    the first that was not planned
 * @param failures how many of them failed
 * @param failed  which ones, as far as they were listed, with the dates on which their worlds have begun, as far as these may matter
 */
public record Before(long ran, long planned, long next, long failures, Map<Long, Optional<Instant>> failed) {
    private static final Before NOTHING = new Before(0, 0, 0, 0, Map.of());

    /** What the tests of one subject say together, which have run in the same worlds. */
    static Before of(List<Map<String, Object>> tests) {
        return tests.stream().map(Before::of).reduce(NOTHING, Before::and);
    }

    private static Before of(Map<String, Object> test) {
        if (!(test.get("seeds") instanceof Map<?, ?> seeds && test.get("failures") instanceof List<?> failures)) {
            throw new IllegalArgumentException("a test has no [seeds] or [failures] member");
        }
        var failed = new TreeMap<Long, Optional<Instant>>();
        for (var failure : failures) {
            if (failure instanceof Map<?, ?> one) {
                failed.put(number(one.get("seed")),
                        Optional.ofNullable(one.get("date")).map(date -> Instant.parse(date.toString())));
            }
        }
        var ran = number(seeds.get("ran"));
        return new Before(ran, seeds.containsKey("planned") ? number(seeds.get("planned")) : ran,
                number(seeds.get("next")), number(seeds.get("failed")), failed);
    }

    private static long number(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.longValueExact();
        }
        throw new IllegalArgumentException("it has [%s] where a number is required".formatted(value));
    }

    private Before and(Before other) {
        var all = new TreeMap<>(failed);
        all.putAll(other.failed);
        return new Before(Math.max(ran, other.ran), Math.max(planned, other.planned), Math.max(next, other.next),
                Math.max(all.size(), Math.max(failures, other.failures)), all);
    }

    /** How many new seeds to run: as many as then, and enough to tell a change from chance. */
    public int seeds() {
        return (int) Math.min(Integer.MAX_VALUE - 1, Math.max(planned, Chances.enough(failures, ran)));
    }
}

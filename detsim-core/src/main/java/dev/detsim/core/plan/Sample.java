package dev.detsim.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies an input of a property by the way in which its generator and shrinker arrive at it. Any JVM can create the input from this,
 * so the input need not be serializable.
 *
 * @param seed  the seed that generates the original input
 * @param skips for each shrinking step, the number of candidates that are rejected before one is taken
 */
public record Sample(long seed, List<Integer> skips) {
    /** The syntax, for error messages. */
    public static final String EXPECTED = "numbers separated by dots";

    /** Returns the input that a seed generates, before any shrinking. */
    public static Sample of(long seed) {
        return new Sample(seed, List.of());
    }

    /** Parses the result of {@link #toString}; empty if the text has another form. */
    public static Optional<Sample> parse(String text) {
        var numbers = List.of(text.split("\\.", -1));
        try {
            var skips = numbers.stream().skip(1).map(Integer::valueOf).toList();
            return Optional.of(new Sample(Long.parseLong(numbers.getFirst()), skips))
                    .filter(_ -> skips.stream().allMatch(skip -> skip >= 0));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the shrinker's candidate at this index for replacing this input. */
    public Sample candidate(int index) {
        return new Sample(seed, Stream.concat(skips.stream(), Stream.of(index)).toList());
    }

    @Override
    public String toString() {
        return seed + skips.stream().map(skip -> "." + skip).collect(Collectors.joining());
    }
}

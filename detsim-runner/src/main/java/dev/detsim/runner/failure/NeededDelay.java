package dev.detsim.runner.failure;

import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.Diagnosis.Category;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the delay that a failure needs. Delays are added up only if shrinking has shown that each of them is needed. */
final class NeededDelay {
    private NeededDelay() {
    }

    /** Describes the delays of a trigger; empty if it has none. */
    static Optional<Diagnosis> of(Reduction minimal) {
        var delays = delaysOf(minimal);
        return delays.stream().max(Comparator.comparingLong(Payload.Delay::nanos)).map(longest -> {
            if (delays.size() == 1) {
                return at(longest.nanos(), longest.location().frame());
            }
            long total = delays.stream().mapToLong(Payload.Delay::nanos).sum();
            return !minimal.isDone() ? atMost(longest.nanos())
                    : Category.DELAY.lasting(total, "%s, the longest of %s that take %s together".formatted(
                            text(longest.nanos(), longest.location().frame()), Figures.count(delays.size()),
                            Durations.text(total)));
        });
    }

    /** Returns whether {@link #of} gives more than an upper bound. */
    static boolean isExact(Reduction minimal) {
        int delays = delaysOf(minimal).size();
        return delays == 1 || (delays > 1 && minimal.isDone());
    }

    private static List<Payload.Delay> delaysOf(Reduction minimal) {
        return minimal.holdUps().stream()
                .flatMap(event -> event.payload() instanceof Payload.Delay delay && delay.nanos() > 0
                        ? Collections.nCopies(event.times(), delay).stream()
                        : Stream.<Payload.Delay>empty())
                .toList();
    }

    /** Describes the one delay that decides the result. */
    static Diagnosis at(long nanos, Optional<StackTraceElement> frame) {
        return Category.DELAY.lasting(nanos, text(nanos, frame));
    }

    /** Describes delays of which the decisive one is unknown, by the longest. */
    static Diagnosis atMost(long longestNanos) {
        return Category.DELAY.lasting(longestNanos, "at most " + Durations.text(longestNanos) + " at a time");
    }

    private static String text(long nanos, Optional<StackTraceElement> frame) {
        return Durations.text(nanos)
                + frame.filter(Location::isShown).map(at -> " at " + Location.brief(at)).orElse("");
    }
}

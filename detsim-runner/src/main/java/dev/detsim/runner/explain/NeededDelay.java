package dev.detsim.runner.explain;

import dev.detsim.core.plan.Cut;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.Stop;
import dev.detsim.runner.common.ClassFiles;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.explain.shrink.RacingPair;
import dev.detsim.runner.explain.shrink.Reduction;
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
                return at(longest.nanos(), ownLine(longest.location()));
            }
            long total = delays.stream().mapToLong(Payload.Delay::nanos).sum();
            return !minimal.isDone() ? atMost(longest.nanos())
                    : Category.DELAY.lasting(total, "%s, the longest of %s that take %s together".formatted(
                            text(longest.nanos(), ownLine(longest.location())), Figures.count(delays.size()),
                            Durations.text(total)));
        });
    }

    /** A location has a caller if its frame is in a library. */
    private static Optional<StackTraceElement> ownLine(Location location) {
        return location.caller().or(location::frame);
    }

    /** Returns a diagnosis in which the delay that decides a race replaces an upper bound. */
    static Diagnosis refined(Diagnosis diagnosis, Optional<Reduction> trigger, Optional<RacingPair> race,
            ClassLoader loader) {
        if (diagnosis.category() != Category.DELAY || trigger.filter(NeededDelay::isExact).isPresent()) {
            return diagnosis;
        }
        var classes = new ClassFiles(loader);
        var frames = race.stream().flatMap(pair -> pair.second().frames().stream()).filter(ProgramFrames::isOfProgram)
                .toList();
        return race.flatMap(pair -> pair.failing().threads().cut()).flatMap(Cut::stop).map(Stop::nanos)
                .filter(nanos -> nanos > 0)
                .map(nanos -> at(nanos, frames.stream().filter(frame -> classes.isOwn(frame.getClassName())).findFirst()
                        .or(() -> frames.stream().findFirst())))
                .orElse(diagnosis);
    }

    /** Returns whether {@link #of} gives more than an upper bound. */
    private static boolean isExact(Reduction minimal) {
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
    private static Diagnosis at(long nanos, Optional<StackTraceElement> frame) {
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

package dev.detsim.core.plan;

import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An injected delay or preemption: a thread stops at a scheduling point while others run.
 *
 * @param nanos       the duration in virtual nanoseconds; 0 for a preemption
 * @param withProcess whether all threads of the process stop, as in a garbage collection
 * @param next        for a preemption, the thread that runs instead, such as {@code n1.2/7}
 */
public record Delay(Anchor at, long nanos, boolean withProcess, Optional<String> next) implements Disturbance {
    /** Creates a delay of one thread. */
    public Delay(Anchor at, long nanos) {
        this(at, nanos, false, Optional.empty());
    }

    /** Returns a preemption in favour of the thread {@code next}. */
    public static Delay preemption(Anchor at, String next) {
        return new Delay(at, 0, false, Optional.of(next));
    }

    /** Returns the same delay at another moment. */
    public Delay movedTo(Anchor other) {
        return new Delay(other, nanos, withProcess, next);
    }

    /** Returns its position; empty if it has only a hint. */
    public Optional<Position> position() {
        return at instanceof Position position ? Optional.of(position) : Optional.empty();
    }

    /** Returns the {@linkplain Site#methodName names} of the methods that its line mentions. Most hints mention none. */
    public List<String> methods() {
        return at instanceof Hint.AtPlace hint ? List.of(hint.place().method())
                : position().stream().flatMap(p -> Stream.concat(Stream.of(p.site()), p.after().stream()))
                        .map(Site::methodName).filter(name -> !name.isEmpty()).distinct().toList();
    }

    @Override
    public String line() {
        return "delay " + at + " for " + next.orElseGet(() -> nanos + "ns" + (withProcess ? " with its process" : ""));
    }
}

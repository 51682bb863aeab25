package dev.detsim.junit.report;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Outline;
import dev.detsim.junit.compare.Divergence;
import java.util.Optional;
import java.util.StringJoiner;

/** The first thing in which two runs differ, as people read it. */
final class Parting {
    private static final String SAME_HASH =
            "first difference: the outcome; both runs have the same hash, so the cause left no event in the trace";
    private static final String NO_OUTLINE =
            "first difference: one of the runs has no record of its events; run the seed with -Ddetsim.check=all";
    private static final String OUTLINED =
            "      step %s  thread number %d  %s (this run did not recur, so its value and stack are unknown)";
    private static final String THINNED = "; only some events were kept, so the runs may differ from value %s on";
    private static final String ENDED = "      the run had ended";

    private Parting() {
    }

    /** Describes the first difference between two runs that are not the same. */
    static String of(Optional<Divergence> divergence, RunResult one, RunResult other) {
        return divergence.map(Parting::of).orElse(one.hash() == other.hash() ? SAME_HASH : NO_OUTLINE);
    }

    private static String of(Divergence divergence) {
        var text = new StringJoiner("\n");
        text.add("first difference: " + step(divergence)
                + (divergence.from() < divergence.index() ? THINNED.formatted(Figures.count(divergence.from())) : ""));
        add(text, divergence.one());
        add(text, divergence.other());
        return text.toString();
    }

    private static String step(Divergence divergence) {
        return step(divergence.one()).or(() -> step(divergence.other()))
                .map(step -> "step %s, value %s that was folded into the hash".formatted(
                        Figures.count(step), Figures.count(divergence.index())))
                .orElse("value " + Figures.count(divergence.index()));
    }

    private static Optional<Long> step(Divergence.Seen seen) {
        return seen.fold().map(fold -> fold.place().step()).or(() -> seen.event().map(Outline.Event::step));
    }

    private static void add(StringJoiner text, Divergence.Seen seen) {
        text.add("  in " + seen.where() + ":");
        seen.fold().ifPresentOrElse(fold -> add(text, fold), () -> text.add(seen.event()
                .map(event -> OUTLINED.formatted(Figures.count(event.step()), event.thread(), event.kind()))
                .orElse(ENDED)));
    }

    private static void add(StringJoiner text, Fold fold) {
        var place = fold.place();
        text.add("      step %s  %s  %s  %s %s".formatted(Figures.count(place.step()), Figures.instant(place.nanos()),
                place.thread().isEmpty() ? "(world)" : Plain.name(place.thread()), fold.kind(), value(fold)));
        place.stack().forEach(frame -> text.add("        at " + frame));
    }

    /** A step is a thread that was chosen and the time; its stack is where that thread goes on. */
    private static String value(Fold fold) {
        return switch (fold.kind()) {
            case STEP -> "was chosen: thread number, time in ns: " + fold.value();
            case START, YIELD, UNPARK, NOTIFY, UNLOCK, ACCESS ->
                "by the thread numbered, in hexadecimal: " + fold.value();
            default -> fold.value();
        };
    }
}

package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Outline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.jvm.Divergence;
import java.util.Optional;
import java.util.StringJoiner;

/** The first thing in which two runs differ, as people read it. */
final class Parting {
    private static final String SAME_HASH =
            """
                    First difference: the outcome. Both runs have the same trace hash, so the cause left no event in the \
                    trace.""";
    private static final String NO_OUTLINE =
            """
                    First difference: unknown, because one run did not record its events. Run the seed with \
                    -Ddetsim.check=all.""";
    private static final String OUTLINED =
            "      step %s  thread number %d  %s (value and stack unknown: this run could not be repeated)";
    private static final String THINNED =
            "; only some events were kept, so the runs may diverge as early as trace entry %s";
    private static final String ENDED = "      the run had already ended";

    private Parting() {
    }

    /** Describes the first difference between two runs that are not the same. */
    static String of(Optional<Divergence> divergence, RunResult one, RunResult other) {
        return of(divergence, one, other, Integer.MAX_VALUE);
    }

    /** Describes the first difference with at most {@code frames} stack frames for each run. */
    static String of(Optional<Divergence> divergence, RunResult one, RunResult other, int frames) {
        return divergence.map(found -> of(found, frames)).orElse(one.hash() == other.hash() ? SAME_HASH : NO_OUTLINE);
    }

    private static String of(Divergence divergence, int frames) {
        var text = new StringJoiner("\n");
        text.add("First difference: " + step(divergence)
                + (divergence.from() < divergence.index() ? THINNED.formatted(Figures.count(divergence.from())) : ""));
        add(text, divergence.one(), frames);
        add(text, divergence.other(), frames);
        return text.toString();
    }

    private static String step(Divergence divergence) {
        return step(divergence.one()).or(() -> step(divergence.other()))
                .map(step -> "step %s, trace entry %s".formatted(
                        Figures.count(step), Figures.count(divergence.index())))
                .orElse("trace entry " + Figures.count(divergence.index()));
    }

    private static Optional<Long> step(Divergence.Seen seen) {
        return seen.fold().map(fold -> fold.place().step()).or(() -> seen.event().map(Outline.Event::step));
    }

    private static void add(StringJoiner text, Divergence.Seen seen, int frames) {
        text.add("  in " + seen.where() + ":");
        seen.fold().ifPresentOrElse(fold -> add(text, fold, frames), () -> text.add(seen.event()
                .map(event -> OUTLINED.formatted(Figures.count(event.step()), event.thread(), event.kind()))
                .orElse(ENDED)));
    }

    private static void add(StringJoiner text, Fold fold, int frames) {
        var place = fold.place();
        text.add("      step %s  %s  %s  %s %s".formatted(Figures.count(place.step()), Figures.instant(place.nanos()),
                place.thread().isEmpty() ? "(no thread)" : Plain.name(place.thread()), fold.kind(), value(fold)));
        // A short stack starts at the last JDK frame before the program's own code.
        var inJdk = place.stack().stream().takeWhile(frame -> frame.startsWith("java.") || frame.startsWith("jdk."))
                .count();
        place.stack().stream().skip(Math.clamp(inJdk - 1, 0, Math.max(0, place.stack().size() - frames))).limit(frames)
                .forEach(frame -> text.add("        at " + frame));
    }

    /** A step is a thread that was chosen and the time; its stack is where that thread goes on. */
    private static String value(Fold fold) {
        return switch (fold.kind()) {
            case STEP -> "was scheduled (thread number, time in ns): " + fold.value();
            case START, YIELD, UNPARK, NOTIFY, UNLOCK, ACCESS ->
                "by thread number (hexadecimal) " + fold.value();
            default -> fold.value();
        };
    }
}

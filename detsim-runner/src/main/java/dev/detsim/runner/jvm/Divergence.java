package dev.detsim.runner.jvm;

import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Outline;
import java.util.Optional;

/**
 * The first thing in which two runs of a seed differ.
 *
 * @param index which fold, counted from 1
 * @param one   what it was in one
 * @param other what it was in the other
 * @param from  the first fold that may differ; before {@code index} only if not all folds of a run were kept
 */
public record Divergence(long index, Seen one, Seen other, long from) {
    /** A difference whose position is known exactly. */
    public Divergence(long index, Seen one, Seen other) {
        this(index, one, other, index);
    }

    /**
     * What was seen there.
     *
     * @param where in which JVM
     * @param fold  what was folded; empty if the run had ended, or could not be repeated
     * @param event what the outline of the run says about it; empty if the run had ended, or its outline was not used
     */
    public record Seen(String where, Optional<Fold> fold, Optional<Outline.Event> event) {
        /** What a probe has seen. */
        public Seen(String where, Optional<Fold> fold) {
            this(where, fold, Optional.empty());
        }
    }
}

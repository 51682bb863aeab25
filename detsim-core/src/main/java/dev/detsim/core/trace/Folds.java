package dev.detsim.core.trace;

import java.util.List;

/**
 * The findings of a probe.
 *
 * @param count how many values were folded
 * @param marks the hash at regular distances
 * @param close what was looked at closely
 * @param outline the compact record of all events, which is kept with or without a probe
 */
public record Folds(long count, Marks marks, List<Fold> close, Outline outline) {
    /** The findings of a run without a probe. */
    public static final Folds NONE = new Folds(0, new Marks(0, 1, List.of()), List.of());

    /** Findings without an outline. */
    public Folds(long count, Marks marks, List<Fold> close) {
        this(count, marks, close, Outline.NONE);
    }

    /**
     * The hash at regular distances.
     *
     * @param from   the first is the hash after so many folds
     * @param every  how many folds are between two
     * @param hashes the hashes
     */
    public record Marks(long from, long every, List<Long> hashes) {
    }
}

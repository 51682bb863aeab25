package dev.detsim.fs.fault;

import dev.detsim.core.random.Draws;
import dev.detsim.fs.model.Chance;

/**
 * What a seed draws for a loss of power: half of the time one of the two ends, where all or nothing is lost.
 *
 * @param draws the stream of this loss
 * @param pages the stream for single pages
 */
public record DrawnChance(Draws draws, Draws pages) implements Chance {
    /** Creates one with a single stream. */
    public DrawnChance(Draws draws) {
        this(draws, draws);
    }

    @Override
    public int between(int low, int high) {
        if (low == high) {
            return low;
        }
        return switch (draws.below(4)) {
            case 0 -> low;
            case 1 -> high;
            default -> low + draws.below(high - low + 1);
        };
    }

    @Override
    public Chance ofPages() {
        return new DrawnChance(pages);
    }
}

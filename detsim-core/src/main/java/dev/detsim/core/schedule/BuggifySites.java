package dev.detsim.core.schedule;

import dev.detsim.core.random.Draws;
import dev.detsim.core.random.Seed;
import dev.detsim.core.random.SeedInput;
import java.util.Map;
import java.util.TreeMap;

/**
 * The places of one run that ask {@link dev.detsim.api.Detsim#buggify}. The rates are those of FoundationDB (flow/Buggify.h): with
 * few places at once a run survives them, and all runs together see each combination.
 */
public final class BuggifySites {
    private static final double ENABLED = 0.25;
    private static final double FIRES = 0.25;
    private final Seed seed;
    private final Map<String, Site> sites = new TreeMap<>();

    private record Site(Draws draws, boolean enabled) {
    }

    /** Creates the sites of the run with this seed. */
    public BuggifySites(Seed seed) {
        this.seed = seed;
    }

    /** Whether a place fires now. */
    public boolean fires(String place) {
        Site site = sites.computeIfAbsent(place, this::draw);
        return site.enabled && site.draws.chance(FIRES);
    }

    private Site draw(String place) {
        Draws draws = seed.draws("buggify/" + place, SeedInput.RANDOM);
        return new Site(draws, draws.chance(ENABLED));
    }
}

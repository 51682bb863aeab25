package dev.detsim.tests.suite;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An ordinary test that tells where it runs: in a JVM of its own, and in the worlds there. */
final class Whereabouts {
    /** Some of them draw another region. */
    static final int SEEDS = 40;

    private Whereabouts() {
    }

    /** Runs it as a build tool does. */
    public static void main(String[] args) {
        System.out.println(ZoneId.systemDefault() + " on a plain JVM");
        Run.of(Map.of("detsim.all", "true", "detsim.seeds", Integer.toString(SEEDS), "detsim.output", "plain"),
                List.of(selectClass(Told.class)));
    }

    /** No test by its name. */
    static class Told {
        @Test
        void tells() {
            var _ = new Random().nextInt(); // Without it, the class would get only one seed.
            System.out.println(ZoneId.systemDefault() + ", " + Locale.getDefault() + ", " + System.getenv("LANG"));
        }
    }
}

package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ordinary tests run in the time zone that a variable of their build names, as on a plain JVM; else they are where servers are. */
class WhereaboutsTest {
    @Tag("slow")
    @Test
    void variableTellsTheZoneUnderEachSeed() throws Exception {
        var told = AnotherJvm.of(Whereabouts.class).withAgent().environment(Map.of("TZ", "Asia/Tokyo")).run()
                .succeeded().stream().filter(line -> line.startsWith("Asia") || line.startsWith("UTC"));
        assertThat(told).containsOnlyOnce("Asia/Tokyo on a plain JVM").contains("Asia/Tokyo, en_US, en_US.UTF-8")
                .hasSize(1 + Whereabouts.SEEDS);
    }
}

package dev.detsim.runner.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JvmTuningTest {
    @Test
    void aShortRunGetsTheSerialCollectorAndTheQuickCompiler() {
        assertThat(JvmTuning.options("-Xmx1g -Dmail=a@b", true)).containsExactly("-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1");
    }

    @Test
    void aLongRunKeepsTheOptimizingCompiler() {
        assertThat(JvmTuning.options("-XX:+UseGCOverheadLimit", false)).anyMatch(option -> option.endsWith("GC"))
                .noneMatch(option -> option.contains("Tiered"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseZGC -Xint -XX:-UseTransparentHugePages", "@options.txt", "-ea \"@my options\"",
        "-XX:+UseG1GC -XX:TieredStopAtLevel=4 -XX:+UseLargePages", "-XX:VMOptionsFile=options.txt"})
    void theUsersChoicesAreKept(String given) {
        assertThat(JvmTuning.options(given, true)).isEmpty();
        assertThat(JvmTuning.options(given, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"7, '', '', true", "'', 20, OrdersTest#places, true", "'', 21, OrdersTest, false", "'', 20, '', false",
        "'', 20, *Test, false", "'', many, OrdersTest, false", "'', '', OrdersTest, false"})
    void aRunIsShortIfItHasFewSeedsInAll(String seed, String seeds, String test, boolean isShort) {
        var properties = Map.of("detsim.seed", seed, "detsim.seeds", seeds, "test", test);

        assertThat(JvmTuning.isShort(name -> properties.getOrDefault(name, ""))).isEqualTo(isShort);
    }
}

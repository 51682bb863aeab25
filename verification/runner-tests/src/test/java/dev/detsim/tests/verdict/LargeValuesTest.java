package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.workload.LargeValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workloads send values of many sizes, find damaged ones, and keep them out of reports. */
@SharesJvms
class LargeValuesTest {
    @TempDir
    Path home;

    @Tag("slow")
    @Test
    void sizesLieOnBothSidesOfTheLimitsAndNeverExceedTheLargest() {
        var sizes = new TreeSet<Integer>();
        for (int seed = 0; seed < 60; seed++) {
            Simulator.seed(seed).run(sim -> {
                var values = LargeValues.upTo(5000, sim);
                for (long number = -3; number < 100; number++) {
                    String value = values.encode(number);
                    assertThat(values.decode(value)).isEqualTo(number);
                    sizes.add(value.length());
                }
            });
        }
        assertThat(sizes).contains(1, 127, 128, 129, 256, 257, 1460, 1461, 4096, 4097, 4999).endsWith(5000);
    }

    @Test
    void damagedValuesAndWrongLimitsAreNamed() {
        Simulator.seed(0).run(sim -> {
            var values = LargeValues.upTo(64, sim);
            assertThat(values.decode(values.encode(Long.MIN_VALUE))).isEqualTo(Long.MIN_VALUE);
            assertThatThrownBy(() -> values.decode(values.encode(7) + "x")).isInstanceOf(AssertionError.class)
                    .hasMessageContaining("differs from the written [7");
            assertThatThrownBy(() -> values.decode(""))
                    .hasMessage("corrupt value: no client has written [] of 0 bytes");
            assertThatThrownBy(() -> LargeValues.upTo(63, sim)).hasMessageContaining("[63] bytes: expected 64 to");
        });
    }

    @Tag("slow")
    @Test
    void aPassNamesTheSizes() throws Exception {
        assertThat(build("keepsThem").run().expectStatus(0).console()).containsPattern(
                "values by size in bytes: \\d+ up to 16; .*; \\d+ up to 99,999; \\d+ up to 100,000\n");
    }

    @Tag("slow")
    @Test
    void aValueThatIsCutFailsOnlyATestWithLargeValues() throws Exception {
        assertThat(build("cutsThem").run().expectStatus(1).console())
                .containsPattern("corrupt value: \\[\\d+-\\d+-\\w+…] of 65536 bytes differs .* at offset 65536");
        assertThat(build("getsNone").run().expectStatus(0).console()).doesNotContain("values by size");
    }

    @Tag("slow")
    @Test
    void aReportShowsOnlyTheNumberAndSizeOfAValue() throws Exception {
        var result = build("dropsThem").with("explain=1m").run().expectStatus(1);
        assertThat(result.console()).containsPattern("put .*\\d+ \\(\\d{5,7} bytes\\)").hasSizeLessThan(20_000);
        assertThat(Files.size(result.reportFile())).isLessThan(50_000);
    }

    private Build build(String test) {
        return Build.of(home, LargeValueSamples.class, test);
    }
}

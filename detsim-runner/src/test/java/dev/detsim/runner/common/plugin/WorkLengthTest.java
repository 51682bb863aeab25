package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.launch.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkLengthTest {
    @TempDir
    Path cache;

    private WorkLength of(String tests, String... option) {
        var options = new HashMap<>(Map.of("DETSIM_AGENT_CACHE", cache.toString()));
        if (option.length > 0) {
            options.put(option[0], option[1]);
        }
        return Work.lengthOf(tests, options).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"10, 4000, true", "30, 4200, false", "100, 7000, true", "250, 7000, false", "400, 30000, false"})
    void theOptimizingCompilerPaysOffLaterInALargerProgram(int seconds, int classes, boolean isCheaperWithC1) {
        of("tests").record(Duration.ofSeconds(seconds), false, classes);

        assertThat(of("tests").isCheaperWithC1()).contains(isCheaperWithC1);
    }

    @Test
    void twoMeasurementsOverruleTheEstimateUntilTheWorkChanges() {
        var work = of("tests");
        work.record(Duration.ofSeconds(10), false, 4_000);
        work.record(Duration.ofSeconds(50), true, 4_000);
        assertThat(work.isCheaperWithC1()).contains(false);

        work.record(Duration.ofSeconds(12), false, 4_000);
        assertThat(work.isCheaperWithC1()).contains(false);

        work.record(Duration.ofSeconds(4), false, 4_000);
        assertThat(work.isCheaperWithC1()).contains(true);
    }

    @Test
    void aMeasurementHoldsOnlyForTheSameTestsAndAmountOfWork() {
        of("tests").record(Duration.ofSeconds(1), true, 4_000);

        assertThat(of("tests", "detsim.base", "7").isCheaperWithC1()).isPresent();
        assertThat(of("tests", "user.language", "fr").isCheaperWithC1()).isPresent();
        assertThat(of("tests", "detsim.seeds", "5000").isCheaperWithC1()).isEmpty();
        assertThat(of("others").isCheaperWithC1()).isEmpty();
    }

    @Test
    void aDamagedFileOrAMissingDirectoryCountsAsNoMeasurement() throws IOException {
        Files.write(Path.of(of("tests").file()), new byte[] {'c', '1', ' ', -1, '\n'});
        assertThat(of("tests").isCheaperWithC1()).isEmpty();

        var lost = new WorkLength(cache.resolve("missing/work.cache"));
        lost.record(Duration.ofSeconds(1), true, 4_000);
        assertThat(lost.isCheaperWithC1()).isEmpty();
    }
}

package dev.detsim.runner.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.runner.search.Before;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierReportTest {
    /** Written when the format was new. It opens for ever, and is never changed. */
    private static final Path KEPT =
            Path.of("../verification/runner-tests/src/test/resources/kept/format-1/report.json");

    @Test
    void aReportThatSomebodyKeptSaysWhatHadFailed() {
        var report = new EarlierReport(KEPT.toString(), ".");
        assertThat(report.of((subject, _) -> subject.equals("com.example.bank.LostUpdate.bothDepositsCount")))
                .singleElement()
                .extracting(Before::seeds, Before::failed).containsExactly(new Before.SeedCounts(13, 100, 100, 3),
                        Map.of(2L, Optional.empty(), 11L, Optional.empty(), 12L, Optional.empty()));
        assertThat(report.of((subject, _) -> subject.equals("com.example.bank.Other.test"))).isEmpty();
        assertThat(
                new EarlierReport(KEPT.toString(), "shop")
                        .of((subject, _) -> subject.equals("com.example.bank.LostUpdate.bothDepositsCount")))
                .isEmpty();
    }

    @Test
    void mistakesAreNamed(@TempDir Path directory) throws Exception {
        var missing = directory.resolve("none.json").toString();
        assertThatThrownBy(() -> new EarlierReport(missing, "."))
                .hasMessageContaining("detsim.prove [" + missing + "]: expected a report written by detsim.report");
        var broken = Files.writeString(directory.resolve("broken.json"),
                "{\"detsim\": \"1\", \"tests\": [{\"module\": \".\", \"subject\": \"T\", \"seeds\": {}, \"failures\": []}]}");
        assertThatThrownBy(() -> new EarlierReport(broken.toString(), ".").of((_, _) -> true))
                .hasMessageContaining("it has [null] where a number is required");
    }
}

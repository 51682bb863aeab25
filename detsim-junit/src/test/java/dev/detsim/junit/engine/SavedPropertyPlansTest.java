package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.composed.SavedProperties;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans that the release c4de83e0 saved for jqwik properties still fail with their inputs, in each generation mode. */
@Tag("slow")
@SharesJvms
class SavedPropertyPlansTest {
    private final Platform platform = new Platform();

    @ParameterizedTest
    @CsvSource({"random, 5", "fixedSeed, 5", "edgeCasesFirst, 5", "smallRange, 13", "exhaustive, 13", "table, 13"})
    void failsWithItsInput(String property, int input) throws IOException {
        try (var plans =
                Files.newDirectoryStream(Path.of("src/test/resources/kept/properties"), "*." + property + "-*")) {
            platform.options.putAll(Map.of("detsim.plan", plans.iterator().next().toString(), "detsim.explain", "0"));
        }

        assertThat(platform.run(Platform.method(SavedProperties.class, property)).getFirst().error())
                .containsPattern("Input: arg0 = " + input + "\\b");
    }
}

package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.detsim.Sim;
import dev.detsim.junit.Golden;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of {@code detsim.report}. */
class TestReportsTest {
    private static final Path SCHEMA =
            Path.of("../detsim-runner/src/main/resources/dev/detsim/runner/report-2.schema.json");
    @TempDir
    private Path directory;

    private final Bench bench = new Bench();

    private String report(String... methods) throws IOException {
        var file = directory.resolve("report.json");
        bench.parameters.put("detsim.report", file.toString());
        for (var method : methods) {
            bench.run(selectMethod(Samples.Outcomes.class, method, Sim.class));
        }
        return Files.readString(file);
    }

    /** Of what is not the same everywhere, a sign is left. */
    private static String steady(String report) {
        return report.replaceFirst("(\"detsim\": )\"[^\"]+\"", "$1\"#\"")
                .replaceAll("(?<=\"module\": \")[^\"]*(?=detsim-junit)", "")
                .replaceAll("(\"began\": )\"[^\"]+\"", "$1\"#\"").replaceAll("(\"seconds\": )[0-9.]+", "$1#")
                .replaceAll("(\"(detsim.report|fingerprint|report|plan)\": )\"[^\"\\\\]*+(\\\\.[^\"\\\\]*+)*+\"",
                        "$1\"#\"")
                .replaceAll("(\"at\": \\[)\\s*(\"[^\"]+\")[^]]*", "$1$2")
                // A sweep's warnings name the classes that other tests of this JVM have loaded.
                .replaceAll(
                        "\\{\\s*(\"check\": \"seeds\",)\\s*(\"status\": .+?,)\\s*(\"runs\": \\d+,)\\s*\"leftOut\": \\[[^]]*]\\s*}",
                        "{$1 $2 $3 \"leftOut\": #}");
    }

    static List<String> mistakes(String schema, String report) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema)
                .validate(report, InputFormat.JSON).stream().map(Object::toString).toList();
    }

    /** The schema allows members of later versions; those of this one it has to describe. */
    static String strict() throws IOException {
        return Files.readString(SCHEMA).replace("\"properties\": {",
                "\"additionalProperties\": false, \"properties\": {");
    }

    @Test
    void eachTestIsInItWithItsSeedsAndFailures() throws IOException {
        bench.parameters.put("detsim.failures", "2");
        var report = report("passes", "failsFromSevenOn");
        Golden.assertMatches("report.json", steady(report));
        assertThat(mistakes(strict(), report)).isEmpty();
    }

    @Test
    void theSchemaFindsWhatIsMissingAndWhatItDoesNotDescribe() throws IOException {
        var report = report("failsFromSevenOn");
        assertThat(mistakes(strict(), report.replace("\"seed\": 7", "\"sead\": 7"))).hasSize(4);
        assertThat(mistakes(Files.readString(SCHEMA), report.replace("\"failed\"", "\"broken\""))).isNotEmpty();
    }

    @Test
    void aFileThatIsNoReportIsLeftAsItIs() throws IOException {
        var file = Files.writeString(directory.resolve("report.json"), "{\"name\": \"shop\"}");
        bench.parameters.put("detsim.report", file.toString());
        var failures =
                bench.run(selectMethod(Samples.Outcomes.class, "passes", Sim.class)).testEvents().failed().list();
        assertThat(failures).singleElement().asString()
                .contains("expected a new file or a report written by detsim.report");
        assertThat(file).hasContent("{\"name\": \"shop\"}");
    }
}

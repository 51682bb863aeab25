package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JSON report has the decisive moments, the findings and what a pass left out, as the console and the schema describe them. */
@Tag("slow")
@SharesJvms
class JsonFieldsTest {
    private static final Path SCHEMA =
            Path.of("../../detsim-runner/src/main/resources/dev/detsim/runner/report-2.schema.json");

    @TempDir
    Path home;

    /** Runs a test, and checks that the schema describes each member of its report. */
    private BuildResult run(String test, String... options) throws Exception {
        var result = Build.of(home, List.of("dev.detsim.tests." + test)).with(options).run();
        String strict = Files.readString(SCHEMA).replace("\"properties\": {",
                "\"additionalProperties\": false, \"properties\": {");
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(strict)
                .validate(Files.readString(result.reportFile()), InputFormat.JSON)).isEmpty();
        return result;
    }

    private static Json entry(BuildResult result) {
        return result.report().objects("tests").getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            verdict.ExplainedSamples$Simulations#race           | first    | ExplainedSamples.lambda$seatsLeft
            verdict.ExplainedSamples$Simulations#race           | then     | ExplainedSamples.lambda$seatsLeft
            exhaustive.StoragePrograms#truncatesBeforeRename    | before   | Journal.
            exhaustive.StoragePrograms#truncatesBeforeRename    | after    | Journal.
            exhaustive.StoragePrograms#snapshotNotFsynced       | recovery | Journal.
            exhaustive.PaymentPrograms#waitsForEver             | stall    | PaymentPrograms.
            """)
    void eachKindOfMomentNamesItsCode(String test, String role, String frame) throws Exception {
        Json failure = entry(run(test, "explain=1m").expectStatus(1)).failingRuns().getFirst();
        Json decisive = failure.object("decisiveMoments");
        assertThat(decisive.objects("moments")).filteredOn(moment -> moment.text("role").equals(role)).first()
                .satisfies(moment -> {
                    assertThat(moment.array("at")).anyMatch(at -> at.toString().contains(frame));
                    assertThat(failure.text("report")).contains(moment.text("thread"), moment.text("what"));
                    assertThat(decisive.text("text")).contains(moment.text("what"));
                });
    }

    @Test
    void aFailureThatWasNotAnalyzedHasNoMoments() throws Exception {
        assertThat(entry(run("verdict.ExplainedSamples$Simulations#race")).failingRuns().getFirst()
                .text("decisiveMoments")).isEmpty();
    }

    @Test
    void aPassingTestListsItsNoticesUnlessTheyAreIgnored() throws Exception {
        String test = "verdict.SymptomSamples#survivesAProgrammingError";
        String name = SymptomSamples.class.getName() + ".handle";
        var result = run(test).expectStatus(0);
        assertThat(entry(result).notices()).singleElement().satisfies(bug -> {
            assertThat(bug.object("cause").text("exception")).isEqualTo(IndexOutOfBoundsException.class.getName());
            assertThat(bug.object("cause").array("at")).first().asString().startsWith(name);
            assertThat(List.of(bug.text("runs"), bug.text("seed"))).containsOnly("2");
            assertThat(result.console()).contains("reproduce: " + bug.text("command"), bug.text("description"));
        });
        assertThat(entry(run(test, "symptoms=notice,-" + name)).notices()).isEmpty();
    }

    @Test
    void aPlainTestListsItsNoticeInErrorHandling() throws Exception {
        var result = run("verdict.HandlingSamples#writeIsIgnored", "seeds=1", "enumerate=error-handling",
                "main=" + HandlingPrograms.class.getName()).expectStatus(0);
        assertThat(entry(result).notices()).singleElement().satisfies(bug -> {
            assertThat(bug.text("check")).isEqualTo("error handling");
            assertThat(bug.text("names")).contains("saveQuietly", "silence");
            assertThat(bug.text("command")).contains("detsim.plan=");
        });
        assertThat(result.check("writeIsIgnored", "error handling").array("leftOut")).anySatisfy(
                list -> assertThat(list).asString().startsWith("no case reached ")
                        .contains(" handlers of I/O errors:\n  "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exhaustive.StoragePrograms#correct | seeds=3                      | seeds      | disk profile: only
            exhaustive.StoragePrograms#correct | enumerate=faults,limit:3     | faults     | because of limit:3
            exhaustive.StoragePrograms#correct | enumerate=call-sites,limit:3 | call sites | left, because of limit:3
            verdict.ExplainedSamples$Simulations#passes | enumerate=schedules | schedules  | spurious wakeups
            """)
    void aPassSaysWhatEachCheckLeftOut(String test, String option, String check, String gap) throws Exception {
        var result = run(test, option).expectStatus(0);
        assertThat(result.console()).contains(gap);
        assertThat(result.check(test.substring(test.indexOf('#') + 1), check).array("leftOut"))
                .anyMatch(line -> line.toString().contains(gap));
    }
}

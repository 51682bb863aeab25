package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.HandlingOracle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The comparison of side effects in the search of error handling. */
@Tag("slow")
class SideEffectsTest {
    @TempDir
    Path home;

    private Build search(String... tests) {
        return Build.of(home, EffectSamples.class, tests).with("enumerate=error-handling", "seeds=1", "delays=none",
                "main=" + EffectPrograms.class.getName());
    }

    @ParameterizedTest
    @CsvSource({"dualWrite, PARTIAL, dualWrite", "countsItsFailure, PARTIAL, countsItsFailure",
        "handsOver, PARTIAL, handsOver", "waitsForever, PARTIAL, handsOver",
        "goesOnWithGeneratedValues, ACKNOWLEDGED, goesOnWithGeneratedValues",
        "swallows, ACKNOWLEDGED, swallows", "forgets, ACKNOWLEDGED, forgets",
        "retriesWithoutKey, TWICE, retriesWithoutKey",
        "retriesWithANewClient, TWICE, retriesWithoutKey", "forgetsWithANewClient, ACKNOWLEDGED, forgets",
        "leavesAnUnreadableStatus, PARTIAL, withUnreadableStatus", "retriesWithNewKey, TWICE, retriesWithNewKey"})
    void aBrokenProgramHasOneNotice(String test, HandlingOracle oracle, String method) throws Exception {
        var result = search(test).run().expectStatus(0);
        assertThat(ErrorHandlingTest.findings(result)).as(result.console()).singleElement().asString()
                .startsWith("notice")
                .contains(method).endsWith(oracle.headline());
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "severalOperations", "returnsFuture", "joinsLater", "catchesUp", "retriesWithKey",
        "retriesWithKeyInBody", "compensates", "recordsItsFailure", "withBestEffortMetric", "withHeartbeats"})
    void aCorrectProgramHasNone(String test) throws Exception {
        assertThat(search(test).run().expectStatus(0).console()).contains("error handling: no finding in")
                .contains("no case is left").doesNotContain("could not be judged", "did not reach", "a connection to");
    }

    @Test
    void aProtocolThatIsNotUnderstoodIsListed() throws Exception {
        assertThat(search("upgrades").run().expectStatus(0).console()).contains("side effects that are not compared:",
                "a connection to test (it has left HTTP/1.1), at EffectPrograms.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"speaksItsOwnProtocol", "sendsWithoutAnAnswer"})
    void aProtocolOfTheMainCodeIsListed(String test) throws Exception {
        assertThat(search(test).run().expectStatus(0).console())
                .contains("or an unknown protocol), at EffectPrograms." + test);
    }

    @Test
    void anUnreadableEffectMayCompensateAndIsListed() throws Exception {
        assertThat(search("compensatesUnreadably").run().expectStatus(0).console())
                .contains("error handling: no finding in", "the body of PUT /status, at EffectPrograms.");
    }

    @Test
    void anEffectWithoutAnOperationIsListed() throws Exception {
        assertThat(search("sharesAClient").run().expectStatus(0).console()).contains("error handling: no finding in",
                ", in a thread that may work for several operations");
    }

    @Test
    void aFindingIsATableAndFailsOnRequest() throws Exception {
        var result = search("dualWrite").with("symptoms=fail").run().expectStatus(1);
        assertThat(result.failures("dualWrite").getFirst().text("report")).containsPattern("""
                after:   some effects are there, and others never come
                 +effect          no error  error  caused by
                 +POST /orders/\\*         1      1  EffectPrograms.dualWrite\\(EffectPrograms.java:\\d+\\)
                 +POST /events           1      0  EffectPrograms.dualWrite\\(""");
        assertThat(ErrorHandlingTest.findings(search("dualWrite").with("symptoms=fail,-partial").run().expectStatus(0)))
                .isEmpty();
    }

    @Test
    void theBaselineAcceptsAFindingAndHidesNoOther() throws Exception {
        var entries = search("dualWrite").with("symptoms=fail").withBaseline(List.of()).run().newEntries();
        search("dualWrite").with("symptoms=fail").withBaseline(entries).run().expectStatus(0);
        assertThat(ErrorHandlingTest.findings(
                search("dualWrite", "countsItsFailure").with("symptoms=fail").withBaseline(entries).run()
                        .expectStatus(1)))
                .singleElement().asString().contains("countsItsFailure");
    }

    @Test
    void aBudgetAndShardsKeepAFinding() throws Exception {
        var failing = search("dualWrite").with("symptoms=fail");
        var sharded = failing.with("shards=2", "results=" + home.resolve("results"));
        sharded.with("shard=0").run().expectStatus(0);
        sharded.with("shard=1").run().expectStatus(0);
        for (var build : List.of(failing.with("budget=10m"), sharded.with("shard=merge"))) {
            var result = build.run().expectStatus(1);
            assertThat(ErrorHandlingTest.findings(result)).as(result.console()).singleElement().asString()
                    .endsWith(HandlingOracle.PARTIAL.headline());
        }
    }

    @Test
    void theCorpusBringsAFindingBackWithoutTheSearch() throws Exception {
        var saving = search("dualWrite").with("symptoms=fail", "corpus=" + home.resolve("corpus"));
        saving.run().expectStatus(1);
        assertThat(saving.with("enumerate=", "all=true").run().expectStatus(1).failures("dualWrite").getFirst()
                .text("report"))
                .contains("some effects are there, and others never come");
    }

    /** An older plan has the hashes of shortened messages, which no effect of this run has. */
    @ParameterizedTest
    @ValueSource(strings = {"goesOnWithGeneratedValues", "retriesWithoutKey"})
    void aPlanWithOtherShapesStillFails(String test) throws Exception {
        var saving = search(test).with("symptoms=fail", "corpus=" + home.resolve("corpus"));
        saving.run().expectStatus(1);
        try (var files = Files.walk(home.resolve("corpus"))) {
            for (Path plan : files.filter(Files::isRegularFile).toList()) {
                assertThat(plan).content().contains("\noption usual ");
                Files.writeString(plan,
                        Files.readString(plan).replaceFirst("\noption usual .*", "\noption usual 00000000"));
            }
        }
        assertThat(saving.with("enumerate=", "all=true").run().expectStatus(1).failures(test).getFirst().text("report"))
                .contains("no error  error");
    }

    @Test
    void aFindingReplaysInAnotherJvmUntilItsFixIsVerified() throws Exception {
        var before = search("untilFixed").with("symptoms=fail", "forks=1").run().expectStatus(1);
        var later = search("untilFixed").with("enumerate=", "main=", "all=true", "prove=" + before.reportFile());
        assertThat(later.runInChildJvm(List.of()).expectStatus(1).console()).contains("the fix is not verified");
        assertThat(later.runEdited().expectStatus(0).console()).contains("error handling: no finding");
    }
}

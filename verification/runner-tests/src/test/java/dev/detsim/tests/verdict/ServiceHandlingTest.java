package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.HandlingOracle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search of error handling, for main code that uses client libraries and connection pools. */
@Tag("slow")
class ServiceHandlingTest {
    @TempDir
    Path home;

    private Build search(String test) {
        return Build.of(home, ServiceSamples.class, test).with("enumerate=error-handling", "seeds=1", "delays=none",
                "main=" + ServicePrograms.class.getName());
    }

    private static String lists(BuildResult result) throws Exception {
        return Files.readString(Path.of(result.console().replaceAll("(?s).*All findings and lists: (\\S+).*", "$1")));
    }

    @ParameterizedTest
    @CsvSource({"transactionStays, failure, LEAK, sellAndLeak, the JDBC connection of a transaction is never closed",
        "boundTransactionStays, failure, LEAK, sellInBoundTransaction, the JDBC connection of a transaction",
        "retryMeetsItsOwnRequest, failure, CRASH, receipt, receive from",
        "rethrowsInVain, notice, SILENCE, saveAndCleanUp, goes on as if",
        "consumerEnds, failure, THREAD, consume, has left its loop",
        "consumerEndsAtAStub, notice, THREAD, consume, has left its loop"})
    void aBrokenProgramHasOneFinding(String test, String level, HandlingOracle oracle, String method, String detail)
            throws Exception {
        var result = search(test).run().expectStatus(level.equals("failure") ? 1 : 0);
        assertThat(ErrorHandlingTest.findings(result)).as(result.console()).singleElement().asString().startsWith(level)
                .contains(method + "(").endsWith(oracle.headline());
        assertThat(lists(result)).contains(detail);
    }

    @ParameterizedTest
    @ValueSource(strings = {"correctTransaction", "correctConnectionOfThread", "correctWithMock", "correctKeepAlive",
        "correctConsumer"})
    void aCorrectProgramHasNone(String test) throws Exception {
        assertThat(search(test).run().expectStatus(0).console()).contains("error handling: no finding in")
                .containsPattern("tried (\\d+) of \\1 places in the main code").doesNotContain("could not be judged");
    }

    /** Such a plan has no line for side effects. */
    @Test
    void aPlanOfAnEarlierReleaseStillFails() throws Exception {
        Path plan = Files.writeString(home.resolve("kept.plan"), """
                format 6
                option error connect 1 in dev.detsim.tests.verdict.ServicePrograms.charge with ECONNREFUSED
                option main dev.detsim.tests.verdict.ServicePrograms
                option oracle leak in dev.detsim.tests.verdict.ServicePrograms.sellAndLeak
                seed 0
                test dev.detsim.tests.verdict.ServiceSamples.transactionStays
                date 2026-01-15T00:00:00Z
                processors 4
                time-limit 152.001375826s
                disks random
                faults listed
                switches accesses 32 starts 0 others 0
                delays listed from none
                schedule calm
                """);
        assertThat(Build.of(home, ServiceSamples.class, "transactionStays").with("all=true", "plan=" + plan).run()
                .expectStatus(1).output()).contains(HandlingOracle.LEAK.headline());
    }

    @Test
    void theCallsOfAnInterceptorBelongToItsMethod() throws Exception {
        assertThat(lists(search("isIntercepted").with("enumerate=error-handling,limit:1").run().expectStatus(0)))
                .containsPattern("write at \\S+ServicePrograms\\.cancel:");
    }

    @Test
    void aSharedClientWorksForTheCodeThatHasCalledIt() throws Exception {
        var result = search("sharesAClient").with("enumerate=error-handling,limit:1").run().expectStatus(0);
        assertThat(result.console()).contains("tried 1 of 4 places");
        assertThat(lists(result)).containsPattern("receive at \\S+\\.charge:")
                .containsPattern("receive at \\S+\\.refund:");
    }
}

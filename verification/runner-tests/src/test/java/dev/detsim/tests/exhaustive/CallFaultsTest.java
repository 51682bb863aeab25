package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults on calls to stubs, and error replies. */
class CallFaultsTest {
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"correct", "blocking", "expectsContinue", "behindAServer"})
    void eachCallOfTheApplicationGetsSixFaultsAndThoseOfTheTestNone(String program) {
        assertThat(Outcome.of(StubPrograms.class, program, "enumerate", "error-replies").passed()).contains("12 cases",
                "connection reset on calls to stubs: before 2 sends, before 2 replies",
                "silent connection on calls to stubs: before 2 replies",
                "error reply 504 on calls to stubs: before 2 sends",
                "no faults on the test's own calls: StubPrograms.", "the application is never crashed")
                .doesNotContain("had no fault", "not plain HTTP");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"noRetry, 6, connection reset before a request to a stub from Checkout.charge(",
        "newKey, 6, connection reset before a stub's reply to Checkout.charge(",
        "noTimeout, 2, silent connection before a stub's reply",
        "ignoresStatus, 4, error reply 429 for a request", "newKeyAfterStatus, 6, error reply 504 for a request"})
    void findsEachFlawAndItsPlanReplays(String program, int failures, String location) {
        var found = Outcome.of(StubPrograms.class, program, "enumerate", "error-replies");

        assertThat(found.failed()).contains(": " + failures + " failed", location);
        assertThat(Outcome.of(StubPrograms.class, program, "plan", found.plan()).failed()).doesNotContain("diverged",
                "never reached");
    }

    @Test
    void aReplyIsResetBeforeEachOfItsWrites() {
        assertThat(Outcome.of(StubPrograms.class, "downloads").passed()).contains(
                "connection reset inside replies of stubs: before 2 sends", "no silent connections inside replies");
        assertThat(Outcome.of(StubPrograms.class, "acceptsPart").failed())
                .contains("connection reset before the rest of a stub's reply to Catalog.download(");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"handWrittenStub, error reply 503 on calls to stubs", "handWrittenServer, 0 failed",
        "clientWritesLate, 0 failed", "serverWritesFirst, 0 failed"})
    void aServerDoesNotAcceptTheConnectionOfARejectedRequest(String program, String printed) {
        assertThat(Outcome.of(StubPrograms.class, program).passed()).contains(printed);
    }

    @Test
    void errorRepliesAreOptIn() {
        assertThat(Outcome.of(StubPrograms.class, "ignoresStatus").passed())
                .contains("6 cases", "upgrades to HTTP/2 were declined").doesNotContain("error reply");
    }

    @Test
    void aSearchWithoutCallsOfTheApplicationSaysSo() {
        assertThat(Outcome.of(StubPrograms.class, "onlyOwnCalls").failed())
                .contains("only if application code makes them");
    }

    @Tag("slow")
    @Test
    void aNodeGetsErrorRepliesAtRandomAndByEnumeration() {
        assertThat(Outcome.of(StubPrograms.class, "onANode", "enumerate", "faults").passed()).contains("15 cases")
                .doesNotContain("no effect");
        assertThat(Outcome.of(StubPrograms.class, "newKeyOnANode").failed()).contains("504 Gateway Timeout");
        assertThat(Outcome.of(StubPrograms.class, "newKeyOnANode", "enumerate", "faults").failed())
                .contains(": 5 failed", "5 with error reply 504");
    }
}

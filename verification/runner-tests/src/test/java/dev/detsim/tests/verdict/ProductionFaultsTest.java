package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of the search of error handling that are no error of a system call. {@link InjectedFaultsTest} compares them with real ones. */
@Tag("slow")
class ProductionFaultsTest {
    @TempDir
    Path home;

    private Build search(String test) {
        return Build.of(home, FaultSamples.class, test).with("enumerate=error-handling", "seeds=1", "delays=none",
                "main=" + FaultPrograms.class.getName());
    }

    @ParameterizedTest
    @CsvSource({"crashesAtTheEnd, greeting, an early end of input leads to a programming error",
        "spinsAtTheEnd, skipLine, a failing call is retried without a pause",
        "needsOneRead, header, the result is wrong after a short read",
        "outlastsItsTimeout, handshake, a call never returns after a peer's silence",
        "outlastsTheTimeoutOfItsHelper, handshakeAfterRace, a call never returns after a peer's silence",
        "blocksInAWrite, upload, a call never returns after a peer's silence",
        "leaksAfterALookup, knock, a file or connection stays open after an I/O error",
        "losesAnInterrupt, take, an interrupt is lost",
        "crashesAfterATimeout, poll, a timeout leads to a programming error",
        "futureNeverEnds, lambda$stream$0, a call never returns after an exception in a callback",
        "connectionStays, book, a file or connection stays open after a database error",
        "transactionNeverBegins, begin, a file or connection stays open after a database error",
        "losesTheInterruptOfAChannel, append, an interrupt is lost",
        "answersTooEarly, serve, the result is wrong after an I/O error that the caller never got",
        "crashesOnAShortFile, load, an early end of input leads to a programming error"})
    void aBrokenProgramHasOneFindingThatReplays(String test, String method, String headline) throws Exception {
        var result = search(test).run();
        assertThat(ErrorHandlingTest.findings(result)).as(result.console()).singleElement().asString()
                .contains("FaultPrograms." + method + "(").endsWith(headline);
        String all = Files
                .readString(Path.of(result.console().replaceAll("(?s).*All findings and lists: (\\S+).*", "$1")));
        String plan = Pattern.compile("detsim\\.plan=(\\S+\\.plan)").matcher(all).results().findFirst().orElseThrow()
                .group(1);
        assertThat(search(test).with("seeds=", "enumerate=", "main=", "all=true", "plan=" + plan).run().expectStatus(1)
                .output()).contains(headline);
    }

    @ParameterizedTest
    @ValueSource(strings = {"correctGreeting", "correctHeader", "correctWithoutTimeout", "correctSmallUpload",
        "correctInterrupt", "correctTimeout", "correctStream", "correctBooking", "correctBeginning", "correctAppend",
        "correctWithALoopingTest", "correctAnswer", "correctLoading"})
    void aCorrectProgramHasNone(String test) throws Exception {
        assertThat(search(test).run().expectStatus(0).console()).contains("error handling: no finding in")
                .containsPattern("tried (\\d+) of \\1 places? in the main code").doesNotContain("could not be judged");
    }
}

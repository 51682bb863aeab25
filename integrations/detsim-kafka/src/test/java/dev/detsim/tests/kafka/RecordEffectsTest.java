package dev.detsim.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.ErrorSearch;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The comparison of side effects, with a real broker. */
@Tag("slow")
class RecordEffectsTest {
    @Test
    void onlyTheBrokenProgramsHaveFindings() {
        var reports = ErrorSearch.reports(RecordSamples.class, RecordPrograms.class);

        assertThat(reports.remove("forgets")).contains("and its retries fail", "the caller gets no error")
                .containsPattern("record for orders +1 +0 ");
        assertThat(reports.remove("skipsARecord"))
                .contains("the consumer commits its offset, but an effect never comes");
        assertThat(reports.remove("stopsForGood")).contains("the consumer polls no more");
        assertThat(reports.remove("skipsARecordInTheBackground")).contains("the consumer commits its offset");
        assertThat(reports.remove("stopsForGoodInTheBackground")).contains("the consumer polls no more");
        assertThat(reports).isEqualTo(Map.of("waits", "", "sendsInATransaction", "", "sendsADeadLetter", "",
                "sendsADeadLetterInTheBackground", ""));
    }
}

package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaceNoticeTest {
    @Test
    void sectionOfAFailureReportIsShort() {
        var access = new Race.Access("test/a", "com.example.Hits.hit(Hits.java:7)", true);
        var races = Collections.nCopies(5, new Race(0, "com.example.Hits.count", access, access));
        assertThat(RaceNotice.section(races).orElseThrow()).startsWith("Data races: ").contains("and 3 more data races")
                .hasLineCount(9);
        assertThat(RaceNotice.section(List.of())).isEmpty();
    }
}

package dev.detsim.tests.viewer;

import static dev.detsim.tests.viewer.Viewer.checkbox;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The pages of real simulations, used as a reader of their reports would use them. */
@InBrowser
class SamplePagesTest {
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "UNEXPLAINED")
    void theListGetsMostOfTheWindowInBothColorSchemes(Sample sample, Viewer viewer) throws IOException {
        Appearance.check(viewer.open(sample.page()), sample.name());
    }

    @ParameterizedTest
    @CsvSource({"RACE, LastSeat.java", "DISK, Lesson4Disk.java", "CLUSTER, LostOrder.java",
        "SERVICE, SoldOutShop.java", "UNEXPLAINED, SoldOutShop.java"})
    void thePageHasTheFailingLineAndTheCommandOfItsReport(Sample sample, String source, Viewer viewer) {
        String line = ProcessResult.found("\\((" + source + ":\\d+)\\)", sample.report());
        String command = ProcessResult.found("(?m)^reproduce: (.*)$", sample.report());
        for (var page : List.of(sample.page(), sample.requestedPage())) {
            assertThat(viewer.open(page).text("#frame")).contains(line);
            viewer.click("#copy").click("#search");
            viewer.perform(viewer.input().keyDown(Keys.CONTROL).sendKeys("v").keyUp(Keys.CONTROL));
            assertThat(viewer.value("#search")).isEqualTo(command);
        }
    }

    /** The report words each link, and the event file has the text of each row, so a wrong row has other words. */
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "PASSING")
    void eachLinkOfTheCauseSelectsItsOwnEvent(Sample sample, Viewer viewer) {
        List<WebElement> links = viewer.open(sample.page()).doubleClick(checkbox("STEP")).all("#story .event");
        assertThat(viewer.texts("#run .row .kind")).isSubsetOf("switch", "failure");
        assertThat(links).hasSizeGreaterThan(4);
        for (WebElement link : links) {
            var words = Stream.of(link.getText().lines().findFirst().orElseThrow().split("[ ,]+"))
                    .takeWhile(word -> !word.contains("…") && !word.equals("before"))
                    .filter(word -> !word.equals("prints:")).limit(9).toList();
            assertThat(viewer.click(link).selected()).contains(words);
        }
    }

    @Test
    void theRacingAccessesHaveRowsInTheirOrder(Viewer viewer) {
        viewer.open(Sample.RACE.page());
        assertThat(viewer.texts("#run .row.ACCESS .words")).hasSizeGreaterThan(3)
                .anyMatch(row -> row.contains("decrementAndGet"));
        var inChain = viewer.all("#story > .event").stream()
                .map(link -> Integer.valueOf(String.valueOf(link.getDomAttribute("data-event"))));
        assertThat(inChain).isSorted().doesNotHaveDuplicates();
        assertThat(viewer.selected()).contains("is preempted");
    }

    @Test
    void aDiskFailureOpensAtItsFaultAndLeadsToTheRead(Viewer viewer) {
        assertThat(viewer.open(Sample.DISK.page()).selected()).contains("power");
        assertThat(viewer.text("#story")).contains("Recovery: count", "reads it in");
        assertThat(viewer.press("e").selected()).contains("NumberFormatException");
    }

    @Test
    void theOperationsOfAnAnomalyAreSelectedInTurn(Viewer viewer) throws IOException {
        Appearance.check(viewer.open(Sample.CLUSTER.page()).click("#to-anomaly"), "history");
        String first = viewer.selected();
        assertThat(first).contains(viewer.text(".operation.anomaly.chosen"));
        assertThat(viewer.click("#to-anomaly").selected()).isNotEqualTo(first)
                .contains(viewer.text(".operation.anomaly.chosen"));
    }

    @Test
    void theLostConnectionAttemptIsAmongThePackets(Viewer viewer) {
        viewer.open(Sample.CLUSTER.page()).doubleClick(checkbox("PACKET")).press(Keys.HOME);
        assertThat(viewer.rows()).anyMatch(row -> row.matches("to server\\d:7000, 0 bytes .*lost"));
    }

    @Test
    void eachPacketLeadsToTheEventThatReceivesItsContent(Viewer viewer) {
        viewer.open(Sample.CLUSTER.page()).doubleClick(checkbox("PACKET")).press("/", "\"add", Keys.ESCAPE, Keys.HOME);
        int packets = 0;
        for (int i = 0; i < 12; i++) {
            String sent = viewer.press("n").selected();
            String row = viewer.text("#run .row.chosen .words");
            if (row.startsWith("to ")) {
                packets++;
                assertThat(viewer.press("m").selected()).contains(ProcessResult.found("to (\\w+):", row) + "\n",
                        "receives " + ProcessResult.found("(\"add[^\"]*\")", sent));
                assertThat(viewer.press("m").selected()).isEqualTo(sent);
            } else {
                assertThat(viewer.press("m").selected()).contains(sent.contains("sends") ? "receives" : "sends",
                        ProcessResult.found("(\"add[^\"]*\")", sent));
                viewer.press("m");
            }
        }
        assertThat(packets).isPositive();
    }

    @Test
    void theSearchFindsAndRevealsHiddenOutput(Viewer viewer) {
        viewer.open(Sample.CLUSTER.page()).click("#search").press("could not copy");
        assertThat(viewer.hint()).contains("1 hidden by the filters");
        assertThat(viewer.press(Keys.ENTER).selected()).contains("could not copy");
    }

    @Test
    void aDoubleClickShowsOnlyOneNodeAndMovesNothing(Viewer viewer) {
        viewer.open(Sample.CLUSTER.page());
        var parts = List.of(checkbox("node server2"), "#search", "#overview", "#run", "#panel");
        var before = parts.stream().map(viewer::box).toList();
        viewer.click(checkbox("NETWORK")).doubleClick(checkbox("node server2"));
        assertThat(viewer.texts("#run .row:not(.FAILURE, .FAULT) .place")).isNotEmpty()
                .allMatch(place -> place.startsWith("server2"));
        viewer.press("/", "main", Keys.ENTER);
        assertThat(parts.stream().map(viewer::box)).isEqualTo(before);
    }

    @Test
    void aServiceOpensWithItsRequestsAndStatements(Viewer viewer) {
        viewer.open(Sample.SERVICE.page()).press(Keys.HOME);
        assertThat(viewer.texts("#run .row .kind")).contains("message", "statement").doesNotContain("packet", "wire");
        assertThat(viewer.text("#story")).contains("Requests that touched [stock]");
        assertThat(viewer.press("/", "sends GET /stock", Keys.ENTER, Keys.ESCAPE, "m").selected()).contains("shop",
                "receives GET /stock");
    }

    @Test
    void aPassingRunOpensAtItsStart(Viewer viewer) {
        assertThat(viewer.open(Sample.PASSING.page()).text("header"))
                .isEqualTo("Lesson4Disk.fixed with seed 1: this run passed.");
        assertThat(viewer.press("e").hint()).isEqualTo("This run passed.");
        assertThat(viewer.press("t").hint()).isEqualTo("This page has no minimal trigger.");
        assertThat(viewer.press(Keys.DOWN).selected()).matches("(?s)step [01] .*");
    }

    @Test
    void thePageOfTheRunBeforeShrinkingOpensAtASimilarTrigger(Viewer viewer) {
        assertThat(viewer.open(Sample.CLUSTER.requestedPage()).selected()).contains("partition");
    }
}

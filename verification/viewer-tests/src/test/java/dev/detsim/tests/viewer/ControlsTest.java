package dev.detsim.tests.viewer;

import static dev.detsim.tests.viewer.Pages.arrival;
import static dev.detsim.tests.viewer.Pages.event;
import static dev.detsim.tests.viewer.Pages.packet;
import static dev.detsim.tests.viewer.Pages.partition;
import static dev.detsim.tests.viewer.Pages.process;
import static dev.detsim.tests.viewer.Viewer.checkbox;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Each key, box and button that the manual names, on one page with made-up events. */
@InBrowser
class ControlsTest {
    private static final String NASTY = "<img src=x onerror=alert(1)> & \u202e";
    private static Path page;

    @BeforeAll
    static void writePage(@TempDir Path directory) throws IOException {
        Stream<TraceEvent> first = Stream.of(event(1, "test", "main", Kind.STEP, "begins"),
                process(1, "n1", Transition.STARTED, "starts"), process(1, "n2", Transition.STARTED, "starts"),
                event(2, "n1", "main", Kind.STEP, "begins"), packet(3, "n1", "n2", 1, false),
                packet(4, "n1", "n2", 2, false), event(5, "n2", "main", Kind.OUTPUT, NASTY),
                arrival(5, "n2", "n1", 2), arrival(6, "n2", "n1", 1), partition(7), packet(8, "n1", "n2", 3, true),
                process(9, "n2", Transition.CRASHED, "is killed"), event(10, "n1", "main", Kind.OUTPUT, "I lead"));
        var lines = IntStream.range(20, 3_000).mapToObj(step -> event(step, "n1", "main", Kind.OUTPUT, "line " + step));
        page = Pages.write(directory, Stream.concat(first, lines),
                new Ending("com.acme.VotesTest.onlyOneLeads", 3, List.of("test", "n1", "n2", "n3"),
                        Optional.of(new Ending.Failed(10,
                                "java.lang.AssertionError: two leaders <b>\nn2 leads since step 5\nn1 leads since 0.01 s"))));
    }

    @Test
    void itOpensAtTheFailureAndShowsTheTextsOfUsersAsText(Viewer viewer) {
        assertThat(viewer.open(page).title()).isEqualTo("VotesTest.onlyOneLeads, seed 3: failed at step 10");
        assertThat(viewer.text("#verdict")).isEqualTo(
                "VotesTest.onlyOneLeads with seed 3 failed at step 10 java.lang.AssertionError: two leaders <b>");
        assertThat(viewer.selected()).contains("two leaders <b>\nn2 leads");
        assertThat(viewer.texts(".heads b")).containsExactly("test", "n1", "n2", "n3");
        assertThat(viewer.texts(".band title")).contains("down (not started)", "down (is killed)",
                "cut off (from n2, n3)", "partition between [n1] and [n2, n3]");
        assertThat(viewer.click("#story a").selected()).endsWith(NASTY.replace("\u202e", "\\u202e"));
        assertThat(viewer.all("img, #verdict b")).isEmpty();
    }

    @Test
    void theSearchBoxTakesEveryKey(Viewer viewer) {
        viewer.open(page).press("/", "gem/t-0+nfp?");
        assertThat(viewer.value("#search")).isEqualTo("gem/t-0+nfp?");
        assertThat(viewer.hint()).isEqualTo("No event contains [gem/t-0+nfp?].");
        assertThat(viewer.press(Keys.ESCAPE, "/", "LEAD").hint()).startsWith("Match 2 of 2");
        assertThat(viewer.press(Keys.ENTER).selected()).endsWith("I lead");
        assertThat(viewer.press(Keys.TAB, "n").selected()).contains("two leaders");
        assertThat(viewer.press("N").selected()).endsWith("I lead");
        assertThat(viewer.click("#only-found").rows()).hasSize(2);
        assertThat(viewer.click("#found-after").selected()).contains("two leaders");
    }

    @Test
    void goToTakesEachFormThatThePagePrints(Viewer viewer) {
        viewer.open(page);
        String[][] cases = {{"83", "83"}, {"220", "220"}, {"step 83", "83"}, {"1,204", "1,204"}, {"212 ms", "212"},
            {"0.5", "500"}, {"2s", "2,000"}, {"00:00:02.100", "2,100"}, {"30000 µs", "30"}, {"2", "2"}};
        for (String[] each : cases) {
            assertThat(viewer.press("g", each[0], Keys.ENTER).selected()).startsWith("step " + each[1] + " ");
        }
        assertThat(viewer.click("#place").press("83", Keys.ENTER, Keys.DOWN).selected()).startsWith("step 84 ");
        assertThat(viewer.click("#place").press(Keys.ENTER).selected()).startsWith("step 83 ");
    }

    @Test
    void inputThatIsNotUnderstoodGetsAHintAndChangesNothing(Viewer viewer) {
        String selected = viewer.open(page, "#step=83").selected();
        for (String text : List.of("1.2.3", "soon", "-4", "5 parsecs")) {
            assertThat(viewer.press("g", text, Keys.ENTER, Keys.ESCAPE).hint()).startsWith("[" + text + "] is no step");
        }
        assertThat(viewer.press("x").hint()).startsWith("The key [x] does nothing");
        assertThat(viewer.press("n").hint()).startsWith("There is nothing to find yet");
        assertThat(viewer.press("m").hint()).startsWith("This event has no other end");
        assertThat(viewer.press("f").hint()).startsWith("There is no later fault");
        assertThat(viewer.selected()).isEqualTo(selected).startsWith("step 83 ");
        assertThat(viewer.press("g", "9999", Keys.ENTER).hint()).startsWith("The run ends before [9999]");
        assertThat(viewer.open(page, "#line=4").hint()).startsWith("[#line=4] names no event");
        assertThat(viewer.open(page, "#time=0.75").selected()).startsWith("step 750 ");
    }

    /** The second packet overtakes the first, and arrives when the first is due. */
    @Test
    void theOtherEndOfAPacketDoesNotDependOnItsTime(Viewer viewer) {
        viewer.open(page, "#step=3").click(checkbox("NETWORK"));
        assertThat(viewer.press("m").selected()).isEqualTo("step 6 n2\nreceives 9 bytes from n1");
        assertThat(viewer.hint()).startsWith("The filters hide this event");
        assertThat(viewer.press("g", "4", Keys.ENTER, "m").selected()).startsWith("step 5 n2\n");
        assertThat(viewer.press(Keys.DOWN, "m").selected()).startsWith("step 3 n1/main");
        assertThat(viewer.press("g", "8", Keys.ENTER, "m").hint()).startsWith("This packet was lost");
    }

    @Test
    void checkboxesHideKindsAndNodes(Viewer viewer) {
        assertThat(viewer.open(page).rows()).doesNotContain("begins").contains("I lead");
        assertThat(viewer.click(checkbox("OUTPUT")).rows()).hasSize(10);
        assertThat(viewer.click(checkbox("STEP")).rows()).hasSize(12);
        assertThat(viewer.click(checkbox("node n2")).rows()).hasSize(8);
        assertThat(viewer.click("#all-nodes").doubleClick(checkbox("PROCESS")).rows()).hasSize(4)
                .startsWith("starts", "starts", "is killed");
    }

    @Test
    void keysMoveTheSelectionWhereverTheLastClickWas(Viewer viewer) {
        viewer.open(page, "#step=100");
        assertThat(viewer.click(checkbox("STEP")).press(Keys.DOWN).selected()).startsWith("step 101 ");
        assertThat(viewer.click("#story a").press(Keys.UP).selected()).startsWith("step 4 ");
        assertThat(viewer.click("#overview").press(Keys.END).selected()).startsWith("step 2,999 ");
        assertThat(viewer.press(Keys.PAGE_UP, Keys.PAGE_DOWN).selected()).startsWith("step 2,999 ");
        assertThat(viewer.press(Keys.HOME, "fff").selected()).endsWith("[n2, n3] begins");
        assertThat(viewer.press("F").selected()).isEqualTo("step 1 n2\nstarts");
        assertThat(viewer.click("#to-failure").click("#change-before").selected()).endsWith("is killed");
    }

    @Test
    void aClickOnARowDoesNotScroll(Viewer viewer) {
        var rows = viewer.open(page, "#step=100").rows();
        var list = viewer.box("#run");
        viewer.perform(viewer.input().moveToLocation(list.x + list.width / 2, list.y + list.height - 3).click());
        assertThat(viewer.rows()).isEqualTo(rows);
        assertThat(viewer.text("#whole")).endsWith(viewer.texts("#run .row.chosen .words").getFirst())
                .doesNotContain("line 100");
        assertThat(viewer.wheel("#run", 1_800).rows()).doesNotContainAnyElementsOf(rows);
    }

    @Test
    void theListFillsItsRoomAndKeepsTheSelectionInSight(Viewer viewer) {
        int width = viewer.open(page, "#step=100").box("#run").width;
        int rows = viewer.rows().size();
        assertThat(viewer.press("p").box("#run").width).isGreaterThan(Viewer.WIDTH - 10);
        assertThat(viewer.press("?").text("#keys")).contains("other end");
        viewer.perform(viewer.input().dragAndDropBy(viewer.one("#divider"), -200, 0));
        assertThat(viewer.box("#run").width).isBetween(width - 205, width - 195);
        assertThat(viewer.resize(900, 300).selected()).startsWith("step 100 ");
        assertThat(viewer.resize(Viewer.WIDTH, 1_000).rows()).hasSizeGreaterThan(rows + 15);
    }

    @Test
    void theOverviewLeadsToEventsAndZooms(Viewer viewer) {
        int middle = stepAt(viewer.open(page), 0);
        int right = stepAt(viewer, 200);
        assertThat(middle).isBetween(1_200, 1_500);
        assertThat(right - middle).isBetween(650, 850);
        assertThat(distance(viewer.press("+"))).isBetween(325, 425);
        assertThat(distance(viewer.press("-"))).isBetween(650, 850);
        assertThat(distance(viewer.wheel("#overview", -400))).isBetween(160, 215);
        assertThat(stepAt(viewer.press("0"), 200)).isEqualTo(right);
    }

    private static int distance(Viewer viewer) {
        return stepAt(viewer, 200) - stepAt(viewer, 0);
    }

    /** Clicks the overview so many pixels to the right of its middle. */
    private static int stepAt(Viewer viewer, int offset) {
        viewer.perform(viewer.input().moveToElement(viewer.one("#overview"), offset, 0).click());
        return Integer.parseInt(viewer.selected().split(" ", 3)[1].replace(",", ""));
    }

    @Test
    void theOverviewShowsCutOffNodesInRedAndStoppedOnesInGray(Viewer viewer) {
        assertThat(viewer.open(page)
                .read("""
                        const canvas = document.getElementById('overview'), colors = []
                        for (let y = 0; y < canvas.height; y++) {
                          const [red, , blue, alpha] = canvas.getContext('2d').getImageData(canvas.width / 2, y, 1, 1).data
                          if (alpha > 120 && alpha < 135) colors.push(red > blue + 60 ? 'red' : Math.abs(red - blue) < 9 ? 'gray' : 'other')
                        }
                        return [...new Set(colors)].filter(color => color !== 'other').sort()"""))
                .isEqualTo(List.of("gray", "red"));
    }

    @Test
    void aPrintoutHasSevenHundredEventsFromTheScrollPosition(Viewer viewer) {
        String first = viewer.open(page, "#step=1000").rows().getFirst();
        var _ = viewer
                .read("""
                        addEventListener('beforeprint', () => window.printed = [...document.querySelectorAll('#paper .sheet .words')].map(one => one.textContent))
                        return true""");
        String pdf = new String(Base64.getDecoder().decode(viewer.print()), ISO_8859_1);
        assertThat(Pattern.compile("/Type /Page\\b").matcher(pdf).results().count()).isBetween(20L, 21L);
        assertThat(viewer.read("return [printed.length, printed[0]]")).isEqualTo(List.of(700L, first));
        assertThat(viewer.rows()).startsWith(first);
    }
}

package dev.detsim.runner.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Ending.Failed;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.ClientOperation.Stage;
import dev.detsim.core.trace.Payload.FaultChange;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.tests.LongTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What people see of a run, and what their clicks and keys do, in a real browser: a script joins the page, uses it, and writes down what
 * there is. Skipped where there is no Chromium.
 */
@Tag("slow")
class PageTest {
    private static final Pattern RESULT = Pattern.compile("<pre[^>]* id=\"result\">(.*?)</pre>", Pattern.DOTALL);

    private static final String NASTY = "<img src=x onerror=alert(1)> & \u202e";

    @TempDir
    Path directory;

    /** The lines that the script has written in that page. It runs when the viewer has started. */
    private List<String> used(String page, String script, String... options) throws IOException, InterruptedException {
        String end = "</script>\n<script id=\"packed\"";
        assertThat(page).containsOnlyOnce(end);
        String document;
        try (InputStream code = PageTest.class.getResourceAsStream(script)) {
            document =
                    Browser.open(page.replace(end, new String(code.readAllBytes(), UTF_8) + end), directory, options);
        }
        Matcher result = RESULT.matcher(document);
        assertThat(result.find()).as("a result of %s", script).isTrue();
        return result.group(1).replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&").lines().toList();
    }

    private static TraceEvent event(int step, String node, String thread, Kind kind, String detail) {
        return new TraceEvent(step, step * 1_000_000L, node, thread, kind, detail);
    }

    private static TraceEvent event(int step, String node, String thread, Kind kind, Payload payload) {
        return new TraceEvent(step, step * 1_000_000L, node, thread, kind, payload, Reach.NONE);
    }

    private static TraceEvent process(int step, String node, Transition transition, String text) {
        return event(step, node, "", Kind.PROCESS, new Payload.ProcessChange(transition, text));
    }

    private static TraceEvent partition(int step) {
        return event(step, "test", "main", Kind.FAULT, new FaultChange("partition between [n1] and [n2, n3]", true,
                Optional.of(new FaultChange.Cut(List.of("n1"), List.of("n2", "n3")))));
    }

    private static TraceEvent delay(int step, String thread, long nanos, int line) {
        var frame = new StackTraceElement("com.acme.Bank", "pay", "Bank.java", line);
        return event(step, "n1", thread, Kind.HOLD_UP,
                new Payload.Delay(nanos, false, new Location(Optional.empty(), Optional.of(frame), Optional.empty())));
    }

    private static TraceEvent sent(int step, String from, String to, long end) {
        return new TraceEvent(step, step * 1_000_000L, from, "main", Kind.PACKET,
                EventPictureTest.packet(9, end == Reach.NEVER), new Reach(to, end));
    }

    @Test
    void itSaysWhatFailedAndLeadsToAllElse() throws IOException, InterruptedException {
        Stream<TraceEvent> events = Stream.of(event(1, "test", "main", Kind.STEP, "begins"),
                process(1, "n1", Transition.STARTED, "starts"), process(1, "n2", Transition.STARTED, "starts"),
                event(2, "n1", "main", Kind.STEP, "begins"), event(3, "n2", "main", Kind.STEP, "begins"),
                sent(4, "n1", "n2", 6_000_000), event(5, "n2", "main", Kind.OUTPUT, NASTY),
                event(6, "n2", "", Kind.NETWORK, "9 bytes from n1"),
                partition(7),
                sent(8, "n1", "n2", Reach.NEVER), process(9, "n2", Transition.CRASHED, "is killed"),
                event(10, "n1", "main", Kind.OUTPUT, "I lead"), event(11, "n1", "main", Kind.OUTPUT, "the end"));
        var ending = new Ending("com.acme.VotesTest.onlyOneLeads", 3, List.of("test", "n1", "n2", "n3"),
                Optional.of(new Failed(10,
                        "java.lang.AssertionError: two leaders <b>\nn2 leads since step 5\nn1 leads since 0.01 s")));
        assertThat(used(EventPictureTest.page(events, ending), "page-use.js", Browser.UNTIL_IDLE)).containsExactly(
                "title: VotesTest.onlyOneLeads, seed 3: failed at step 10",
                "verdict: VotesTest.onlyOneLeads with seed 3 failed at step 10, 0.010000000 s java.lang.AssertionError: two leaders <b>",
                "why: n2 leads since step 5|n1 leads since 0.01 s",
                "lanes: test n1 n2 n3",
                "chosen: failure: java.lang.AssertionError: two leaders <b>  (+ 2 lines)",
                "last: the end",
                "down: n3 not started, n2 is killed",
                "cut off: n1",
                "bands: 6",
                "elements made of texts: 0",
                "hidden at first: ACKNOWLEDGEMENT, STEP",
                "rows: 11, with threads that go on 14, without n2 and outputs 7",
                "n2 alone: 7",
                "all: 14",
                "found: 2 matches",
                "next found: I lead",
                "only found: 2",
                "next fault: partition between [n1] and [n2, n3] begins",
                "before: 9 bytes from n1",
                "sent: to n2:5000, 9 bytes from port 4000",
                "step 5: " + NASTY.replace("\u202e", "\\u202e"),
                "the link: " + NASTY.replace("\u202e", "\\u202e"),
                "colours of the overview: red grey blue",
                "the overview leads to: begins, the end");
    }

    private static TraceEvent operation(int step, int number, String client, Stage stage, String text) {
        return event(step, "test", client, Kind.CLIENT, new Payload.ClientOperation(number, client, stage, text));
    }

    @Test
    void itShowsALaneForEachClient() throws IOException, InterruptedException {
        Stream<TraceEvent> events = Stream.of(operation(1, 0, "c2", Stage.INVOKED, "add 1"),
                operation(2, 1, "c1", Stage.INVOKED, "<img src=x>"),
                operation(3, 0, "c2", Stage.OK, "add 1 -> ok"), partition(4),
                operation(5, 3, "c2", Stage.INVOKED, "add 3"),
                operation(6, 3, "c2", Stage.UNKNOWN, "add 3 -> unknown"), operation(7, 0, "", Stage.ANOMALY, "lost"));
        var ending = new Ending("", 3, List.of("test"), Optional.of(new Failed(7, "lost")));

        assertThat(used(EventPictureTest.page(events, ending), "page-history.js", Browser.UNTIL_IDLE)).containsExactly(
                "lanes: c1 c2 faults",
                "INVOKED in lane 0 from column 1: <img src=x>", "OK anomaly in lane 1 from column 0: add 1 -> ok",
                "UNKNOWN in lane 1 from column 4: add 3 -> unknown",
                "fault in lane 2 from column 3: partition between [n1] and [n2, n3]",
                "selected: add 1 -> ok", "elements made of texts: 0");
    }

    /** The trigger comes from another run, whose times and durations differ. */
    @Test
    void itOpensAtTheMinimalTrigger() throws IOException, InterruptedException {
        Stream<TraceEvent> events = Stream.of(partition(1), partition(20), delay(30, "a", 5, 7), delay(40, "a", 5, 7),
                delay(43, "a", 5, 8), delay(44, "b", 9, 7)).flatMap(
                        event -> Stream.concat(Stream.of(event),
                                Stream.generate(() -> event((int) event.step(), "n1", "a", Kind.OUTPUT, "line"))
                                        .limit(50)));
        var ending = new Ending("", 3, List.of("test", "n1", "n2", "n3"), Optional.of(new Failed(44, "wrong")));
        Path page = Files.writeString(directory.resolve("marked.html"), EventPictureTest.page(events, ending));
        TraceViewer.markTrigger(page, List.of(partition(1)));
        TraceViewer.markTrigger(page,
                List.of(delay(44, "a", 9, 7), partition(17), delay(44, "</script><!--<script>\u2028", 9, 7)));
        assertThat(used(Files.readString(page), "page-trigger.js", Browser.UNTIL_IDLE)).containsExactly(
                "listed: 0.020000000 s  test/main partition between [n1] and [n2, n3] begins"
                        + "|0.040000000 s  n1/a is delayed for 5 ns at Bank.pay(Bank.java:7)",
                "opens at: step 20, highlighted", "next trigger: step 40, highlighted", "failure: step 44",
                "trigger again: step 20, highlighted", "with delays hidden: step 40, highlighted");
    }

    @Test
    void aHundredThousandEventsLoad() throws IOException, InterruptedException {
        loadAHundredThousandEvents();
    }

    /** Returns the lines of {@code page-speed.js}, after checking that the page has all events. */
    private List<String> loadAHundredThousandEvents() throws IOException, InterruptedException {
        Stream<TraceEvent> events = IntStream.range(0, 100_000)
                .mapToObj(i -> i % 3 == 0 ? sent(i, "n" + i % 5, "n" + i % 4, (i + 2) * 1_000_000L)
                        : event(i, "n" + i % 5, "t" + i % 50, Kind.OUTPUT, "line " + i / 10));
        var ending = new Ending("", 3, List.of("test", "n0", "n1", "n2", "n3", "n4"), Optional.empty());
        // The script needs the real clock. Chromium decompresses in microtasks, so the script ends before the load event.
        List<String> result = used(EventPictureTest.page(events, ending), "page-speed.js");
        assertThat(result).first().isEqualTo("events: 100000");
        return result;
    }

    @Test
    @LongTest(quickForm = "aHundredThousandEventsLoad")
    void aHundredThousandEventsAreReadyAtOnce() throws IOException, InterruptedException {
        List<String> result = loadAHundredThousandEvents();

        // The yardstick takes a seventh of a second on an idle machine, so that this is half a second; the start takes a tenth of that.
        assertThat(Double.parseDouble(result.get(1))).as("the start, in yardsticks").isLessThan(3.5);
        assertThat(Double.parseDouble(result.get(2))).as("another row, in yardsticks").isLessThan(0.5);
    }
}

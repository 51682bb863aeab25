package dev.detsim.tests.viewer;

import static dev.detsim.tests.viewer.Pages.event;
import static dev.detsim.tests.viewer.Pages.partition;
import static dev.detsim.tests.viewer.Viewer.checkbox;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.ClientOperation.Stage;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.output.viewer.TraceViewer;
import dev.detsim.runner.output.viewer.TraceViewer.Line;
import dev.detsim.runner.output.viewer.TraceViewer.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The chain, the trigger and the history, in made-up runs whose events look alike. */
@InBrowser
class FindingsInPagesTest {
    @TempDir
    Path directory;

    private static Ending failedAt(int step) {
        return new Ending("Bank.pays", 3, List.of("test", "n1", "n2", "n3"),
                Optional.of(new Ending.Failed(step, "wrong")));
    }

    private static TraceViewer.Failure failure(String seed, String command) {
        return new TraceViewer.Failure("Bank.pays", seed, "wrong", Optional.of("com.acme.Bank.pay(Bank.java:7)"),
                List.of(), command, "");
    }

    private static TraceEvent delay(int step, String thread, long nanos, int line) {
        var frame = new StackTraceElement("com.acme.Bank", "pay", "Bank.java", line);
        return event(step, "n1", thread, Kind.HOLD_UP,
                new Payload.Delay(nanos, false, new Location(Optional.empty(), Optional.of(frame), Optional.empty())));
    }

    private static TraceEvent operation(int step, int number, String client, Stage stage, String text) {
        return event(step, "test", client, Kind.CLIENT, new Payload.ClientOperation(number, client, stage, text));
    }

    @Test
    void aLinkTellsEqualEventsOfOneStepApart(Viewer viewer) throws IOException {
        var lines = Stream.of("retry", "between", "retry", "after").map(text -> event(1, "n1", "a", Kind.OUTPUT, text));
        Path page = Pages.write(directory, lines, failedAt(1));
        var second = new Line(event(1, "n1", "a", Kind.OUTPUT, "retry"), "retry", false);
        var read = new Line(event(1, "n1", "a", Kind.ACCESS, "reads </script><img>"), "reads <img>", true);
        TraceViewer.addStory(page, List.of(new Section("Causal chain:", List.of(second, read))), List.of(),
                event -> event.kind() == Kind.ACCESS ? 3 : 2);

        assertThat(viewer.open(page).rows()).containsExactly("retry", "between", "retry", "reads </script><img>",
                "after", "wrong");
        assertThat(viewer.click("#story .event").press(Keys.UP).selected()).endsWith("between");
        assertThat(viewer.click("#story .gap").selected()).endsWith("reads </script><img>");
        assertThat(viewer.all("img")).isEmpty();
    }

    /** The trigger comes from another run, whose times and durations differ. */
    @Test
    void aSimilarTriggerIsMatchedByTextLocationAndTime(Viewer viewer) throws IOException {
        Stream<TraceEvent> events = Stream
                .of(partition(1), partition(20), delay(30, "a", 5, 7), delay(40, "a", 5, 7), delay(43, "a", 5, 8),
                        delay(44, "b", 9, 7))
                .flatMap(event -> Stream.concat(Stream.of(event),
                        Stream.generate(() -> event((int) event.step(), "n1", "a", Kind.OUTPUT, "line")).limit(50)));
        Path page = Pages.write(directory, events, failedAt(44));
        TraceViewer.addFailure(page, failure("3", "replaced"), List.of(partition(1)));
        TraceViewer.addFailure(page, failure("3", "mvn test"),
                List.of(delay(44, "a", 9, 7), partition(17), delay(44, "</script><!--<script>\u2028", 9, 7)));
        TraceViewer.addFailure(page, failure("4", "of another seed"), List.of(partition(1)));

        assertThat(viewer.open(page).texts("#trigger .event")).containsExactly(
                "step 20 test/main partition between [n1] and [n2, n3] begins",
                "step 40 n1/a is delayed for 5 ns at Bank.pay(Bank.java:7)");
        assertThat(viewer.value("#command")).isEqualTo("mvn test");
        assertThat(viewer.text("#frame")).isEqualTo("at Bank.pay(Bank.java:7)");
        assertThat(viewer.selected()).startsWith("step 20 ");
        assertThat(viewer.click("#to-trigger").selected()).startsWith("step 40 ");
        assertThat(viewer.press("et").selected()).startsWith("step 20 ");
        assertThat(viewer.click(checkbox("HOLD_UP")).press("t").selected()).startsWith("step 40 ");
        assertThat(viewer.all("#run .row.chosen.trigger")).hasSize(1);
    }

    @Test
    void theHistoryHasALaneForEachClientAndRevealsItsEvents(Viewer viewer) throws IOException {
        Stream<TraceEvent> events = Stream.of(operation(1, 0, "c2", Stage.INVOKED, "add 1"),
                operation(2, 1, "c1", Stage.INVOKED, "<img src=x>"), operation(3, 0, "c2", Stage.OK, "add 1 -> ok"),
                partition(4), operation(5, 3, "c2", Stage.INVOKED, "add 3"),
                operation(6, 3, "c2", Stage.UNKNOWN, "add 3 -> unknown"), operation(7, 0, "", Stage.ANOMALY, "lost"));
        viewer.open(Pages.write(directory, events, failedAt(7))).click(checkbox("CLIENT"));

        assertThat(viewer.texts("#history-lanes b")).containsExactly("c1", "c2", "faults");
        var added = viewer.box(".operation.OK");
        var unknown = viewer.box(".operation.UNKNOWN");
        assertThat(unknown.x).isEqualTo(added.x).isGreaterThan(viewer.box(".operation.INVOKED").x);
        assertThat(unknown.y).isGreaterThan(added.y + added.height);
        assertThat(viewer.one(".operation.UNKNOWN").getCssValue("border-style")).isEqualTo("dashed");
        assertThat(viewer.click(".operation.anomaly").selected()).isEqualTo("step 3 test/c2\nadd 1 -> ok");
        assertThat(viewer.press(Keys.DOWN).selected()).startsWith("step 4 ");
        assertThat(viewer.click(".operation.INVOKED").selected()).endsWith("invokes <img src=x>");
        assertThat(viewer.click(".operation.fault").selected()).startsWith("step 4 ");
        assertThat(viewer.all("img")).isEmpty();
    }
}

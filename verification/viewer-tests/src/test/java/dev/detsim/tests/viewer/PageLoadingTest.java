package dev.detsim.tests.viewer;

import static dev.detsim.tests.viewer.Pages.event;
import static dev.detsim.tests.viewer.Viewer.checkbox;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Pages that are very large, empty or damaged, and browsers that cannot load them. */
@InBrowser
class PageLoadingTest {
    private static final String DAMAGED = "Cannot show this trace. The file is incomplete or damaged.";
    private static final Ending PASSED =
            new Ending("", 3, List.of("test", "n0", "n1", "n2", "n3", "n4"), Optional.empty());

    @TempDir
    Path directory;

    private Path page(UnaryOperator<String> edit) throws IOException {
        Path page = Pages.write(directory,
                IntStream.range(0, 100).mapToObj(i -> event(i, "a", "main", Kind.OUTPUT, "line " + i)),
                new Ending("", Long.MAX_VALUE, List.of("test", "a"), Optional.of(new Ending.Failed(99, "wrong"))));
        return Files.writeString(page, edit.apply(Files.readString(page)));
    }

    private Path pageAfter(String script) throws IOException {
        return page(text -> text.replace("<body>", "<body><script>" + script + "</script>"));
    }

    private static TraceEvent ofLongRun(int step) {
        int group = step / 4;
        String sender = "n" + group % 5;
        String receiver = "n" + (group + 1) % 5;
        return switch (step % 4) {
            case 1 -> step < 20 ? Pages.process(step, sender, Transition.STARTED, "starts") : line(step, sender);
            case 0 -> Pages.packet(step, sender, receiver, group, false);
            case 2 -> Pages.arrival(step, receiver, sender, group);
            default -> line(step, sender);
        };
    }

    private static TraceEvent line(int step, String node) {
        return event(step, node, "t" + step / 4 % 20, Kind.OUTPUT, "line " + step / 10 + ".");
    }

    @Test
    void aMillionEventsCanBeReached(Viewer viewer) throws IOException {
        viewer.open(Pages.write(directory, IntStream.range(0, 1_000_000).mapToObj(PageLoadingTest::ofLongRun), PASSED));

        assertThat(viewer.press(Keys.END).selected()).startsWith("step 999,999 ");
        assertThat(viewer.press("g", "654320", Keys.ENTER, "m").selected()).startsWith("step 654,322 ");
        Appearance.check(viewer, "million");
        var rows = viewer.texts("#run .row .step");
        assertThat(viewer.wheel("#run", 54).texts("#run .row .step")).startsWith(rows.get(3));
        assertThat(viewer.click(checkbox("OUTPUT")).press("/", "7777.", Keys.ENTER).selected())
                .endsWith("line 67777.");
        assertThat(viewer.hint()).isEqualTo("Match 31 of 50, 49 hidden by the filters");
    }

    @Test
    void aRunWithoutEventsTakesInput(Viewer viewer) throws IOException {
        viewer.open(Pages.write(directory, Stream.empty(), PASSED)).click("#overview").press(Keys.DOWN, Keys.END, "+");
        assertThat(viewer.press("g", "1", Keys.ENTER).hint()).isEqualTo("This run has no events.");
    }

    @Test
    void theLargestSeedIsExact(Viewer viewer) throws IOException {
        assertThat(viewer.open(page(text -> text)).text("#verdict"))
                .startsWith("Seed " + Long.MAX_VALUE + " failed at step 99");
    }

    @Test
    void itSaysThatItIsLoadingUntilDecompressionEnds(Viewer viewer) throws IOException {
        viewer.openWithoutWaiting(pageAfter(
                "DecompressionStream = class { readable = new ReadableStream(); writable = new WritableStream() }"),
                "");
        assertThat(viewer.text("#verdict")).startsWith("Loading the trace");
    }

    @Test
    void aBrowserWithoutDecompressionIsNamedAsTheCause(Viewer viewer) throws IOException {
        assertThat(viewer.open(pageAfter("delete window.DecompressionStream")).text("#verdict"))
                .startsWith("Cannot show this trace. This browser has no DecompressionStream.");
    }

    @Test
    void aTruncatedFileIsReported(Viewer viewer) throws IOException {
        assertThat(viewer.open(page(text -> text.substring(0, text.length() - 120))).text("#verdict"))
                .startsWith(DAMAGED);
    }

    @Test
    void aChangedByteIsReported(Viewer viewer) throws IOException {
        Path page = page(text -> {
            var changed = new StringBuilder(text);
            changed.setCharAt(text.length() - 120, text.charAt(text.length() - 120) == 'A' ? 'B' : 'A');
            return changed.toString();
        });
        assertThat(viewer.open(page).text("#verdict")).startsWith(DAMAGED);
    }
}

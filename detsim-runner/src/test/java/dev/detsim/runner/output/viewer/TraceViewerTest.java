package dev.detsim.runner.output.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The module {@code viewer-tests} checks in a browser what the page does with these data. */
class TraceViewerTest {
    @Test
    void theStoryIsAppendedAsData(@TempDir Path directory) throws IOException {
        String before = EventPictureTest.page(Stream.empty(), new Ending("", 1, List.of("test"), Optional.empty()));
        Path page = Files.writeString(directory.resolve("run.html"), before);
        var fault = new TraceEvent(1, 5, "n", "main", Kind.FAULT, "reset");
        var line = new TraceViewer.Line(fault, "\"reset\"\u2028", false);
        TraceViewer.addStory(page, List.of(new TraceViewer.Section("</script>", List.of(line))), List.of(fault),
                _ -> 7);
        assertThat(page).content().isEqualTo(before.replace("</body>",
                """
                        <script class="story" type="application/json">{"sections":[{"text":"\\u003c/script\\u003e","links":\
                        [{"event":7,"text":"\\"reset\\"\\u2028","followsGap":false}]}],"added":[],"trigger":[7]}</script></body>"""));
    }

    @Test
    void anIncompletePageIsLeftUnchanged(@TempDir Path directory) throws IOException {
        Path page = Files.writeString(directory.resolve("run.html"), "<html>");
        assertThatIOException().isThrownBy(() -> TraceViewer.addStory(page, List.of(), List.of(), _ -> 0))
                .withMessageContaining("[" + page + "]: expected a complete trace viewer page");
        assertThat(page).hasContent("<html>");
    }
}

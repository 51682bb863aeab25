package dev.detsim.runner.viewer;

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

/** {@link PageTest} checks in a browser what the page does with the trigger. */
class TraceViewerTest {
    @Test
    void theTriggerIsAppendedAsData(@TempDir Path directory) throws IOException {
        String before = EventPictureTest.page(Stream.empty(), new Ending("", 1, List.of("test"), Optional.empty()));
        Path page = Files.writeString(directory.resolve("run.html"), before);
        TraceViewer.markTrigger(page, List.of(new TraceEvent(1, 5, "n", "</script>", Kind.FAULT, "\"reset\"\u2028")));
        assertThat(page).content().isEqualTo(before.replace("</body>",
                """
                        <script class="trigger" type="application/json">[{"kind":"FAULT","node":"n","place":"n/\\u003c/script\\u003e",\
                        "time":5,"text":"\\"reset\\"\\u2028","location":""}]</script></body>"""));
    }

    @Test
    void anIncompletePageIsLeftUnchanged(@TempDir Path directory) throws IOException {
        Path page = Files.writeString(directory.resolve("run.html"), "<html>");
        assertThatIOException().isThrownBy(() -> TraceViewer.markTrigger(page, List.of()))
                .withMessageContaining("[" + page + "]: expected a complete trace viewer page");
        assertThat(page).hasContent("<html>");
    }
}

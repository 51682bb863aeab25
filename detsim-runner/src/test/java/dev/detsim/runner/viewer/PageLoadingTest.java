package dev.detsim.runner.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the viewer's asynchronous loading and its error messages. Each one starts a browser. */
@Tag("slow")
class PageLoadingTest {
    private static final Pattern VERDICT = Pattern.compile("<div id=\"verdict\"[^>]*>(.*?)</div>");
    private static final String DAMAGED = "Cannot show this trace. The file is incomplete or damaged.";

    @TempDir
    Path directory;

    private static String page() throws IOException {
        var events = IntStream.range(0, 100).mapToObj(i -> new TraceEvent(i, i, "a", "main", Kind.OUTPUT, "line " + i));
        return EventPictureTest.page(events,
                new Ending("", Long.MAX_VALUE, List.of("test", "a"), Optional.of(new Ending.Failed(99, "wrong"))));
    }

    private static String pageAfter(String script) throws IOException {
        return page().replace("<body>", "<body><script>" + script + "</script>");
    }

    private String verdict(String page) throws IOException, InterruptedException {
        return VERDICT.matcher(Browser.open(page, directory, Browser.UNTIL_IDLE)).results().findFirst().orElseThrow()
                .group(1);
    }

    @Test
    void aScreenshotShowsTheEvents() throws IOException, InterruptedException {
        Path file = directory.resolve("screenshot.png");
        assertThat(Browser.open(page(), directory, Browser.UNTIL_IDLE, "--screenshot=" + file))
                .contains("Seed " + Long.MAX_VALUE + " failed at step 99");
        var image = ImageIO.read(file.toFile());
        int[] middleBand = image.getRGB(0, 300, image.getWidth(), 100, null, 0, image.getWidth());
        assertThat(IntStream.of(middleBand).distinct().count()).as("colors in the event list").isGreaterThan(20);
    }

    @Test
    void itSaysThatItIsLoadingUntilDecompressionEnds() throws IOException, InterruptedException {
        String neverEnds =
                "DecompressionStream = class { readable = new ReadableStream(); writable = new WritableStream() }";
        assertThat(verdict(pageAfter(neverEnds))).startsWith("Loading the trace");
    }

    @Test
    void aBrowserWithoutDecompressionIsNamedAsTheCause() throws IOException, InterruptedException {
        assertThat(verdict(pageAfter("delete window.DecompressionStream")))
                .startsWith("Cannot show this trace. This browser has no DecompressionStream.");
    }

    @Test
    void aTruncatedFileIsReported() throws IOException, InterruptedException {
        String page = page();
        assertThat(verdict(page.substring(0, page.length() - EventPicture.END.length() - 100))).startsWith(DAMAGED);
    }

    @Test
    void aChangedByteIsReported() throws IOException, InterruptedException {
        var page = new StringBuilder(page());
        int position = page.length() - EventPicture.END.length() - 100;
        page.setCharAt(position, page.charAt(position) == 'A' ? 'B' : 'A');
        assertThat(verdict(page.toString())).startsWith(DAMAGED);
    }
}

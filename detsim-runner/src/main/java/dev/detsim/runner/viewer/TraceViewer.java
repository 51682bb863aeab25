package dev.detsim.runner.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.json.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Updates a trace viewer page after its run has ended. */
public final class TraceViewer {
    /** An event of the minimal trigger, as {@code picture-trigger.js} reads it. */
    private record TriggerEvent(String kind, String node, String place, long time, String text, String location) {
        static TriggerEvent of(TraceEvent event) {
            return new TriggerEvent(EventBytes.kind(event), event.node(), event.place(), event.nanos(),
                    event.payload().text(), EventBytes.location(event));
        }
    }

    private TraceViewer() {
    }

    /**
     * Makes a page open at the minimal trigger, and highlight its events. A later call replaces the trigger.
     *
     * <p>The page may show the run before shrinking, where these events have other times. It therefore matches each one with an event
     * of the same kind and thread. It prefers the same text, then the same source location, then the nearest time. An event without a
     * match is not highlighted.
     *
     * @param page    a page that was written completely
     * @param trigger the faults and injected delays of the minimal run; if there are none, the page opens at the failure
     * @throws IOException if the page cannot be updated, or is not a complete page
     */
    public static void markTrigger(Path page, List<TraceEvent> trigger) throws IOException {
        append(page, "trigger", trigger.stream().map(TriggerEvent::of).toList());
    }

    /**
     * Adds the decisive moments and the causal chain of a failure to a page, as text. A later call replaces them.
     *
     * @throws IOException if the page cannot be updated, or is not a complete page
     */
    public static void addStory(Path page, String text) throws IOException {
        append(page, "story", text.lines().toList());
    }

    private static void append(Path page, String name, List<?> data) throws IOException {
        byte[] end = EventPicture.END.getBytes(UTF_8);
        long position = Math.max(0, Files.size(page) - end.length);
        try (var file = new RandomAccessFile(page.toFile(), "rw")) {
            byte[] found = new byte[end.length];
            file.seek(position);
            if (file.read(found) != end.length || !Arrays.equals(found, end)) {
                throw new IOException("cannot add the " + name + " to [" + page
                        + "]: expected a complete trace viewer page. Replay the seed to write the page again.");
            }
            String json = Json.forScript(data);
            file.seek(position);
            file.write(("</script><script class=\"" + name + "\" type=\"application/json\">" + json + EventPicture.END)
                    .getBytes(UTF_8));
        }
    }
}

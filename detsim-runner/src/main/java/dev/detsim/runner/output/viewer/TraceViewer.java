package dev.detsim.runner.output.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.exchange.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Adds the findings of a report to a trace viewer page, after its run has ended. Each method needs a page that was written completely, and
 * throws an {@link IOException} otherwise. A later call of the same method replaces what it has added.
 */
public final class TraceViewer {
    private static final int SECOND = 1_000_000_000;
    private static final byte[] END = EventPicture.END.getBytes(UTF_8);

    /**
     * A part of the explanation of a failure.
     *
     * @param text  its heading, or all its text
     * @param lines the events that it lists, in the order of the run
     */
    public record Section(String text, List<Line> lines) {
    }

    /**
     * An event of a section, which links to its row.
     *
     * @param followsGap whether events before it are left out
     */
    public record Line(TraceEvent event, String text, boolean followsGap) {
    }

    /**
     * A failure as the console reports it.
     *
     * @param seed     as text, because JavaScript numbers have only 53 bits
     * @param ownFrame the failing line of the user's code
     * @param frames   the lines with its innermost frames and its root cause
     * @param advice   what the user must add to the command; usually empty
     */
    public record Failure(String test, String seed, String headline, Optional<String> ownFrame, List<String> frames,
            String command, String advice) {
    }

    // The following records are the JSON that the page reads.

    private record Header(Failure failure, List<Event> similarTrigger) {
    }

    /** An event of another run, or one that only the history of this run has. It precedes the page's event with the index {@code before}. */
    private record Event(long before, long step, long second, long nanos, String kind, String node, String place,
            String text, String location) {
        static Event of(TraceEvent event, long before) {
            return new Event(before, event.step(), event.nanos() / SECOND, event.nanos() % SECOND,
                    EventBytes.kind(event), event.node(), event.place(), EventBytes.text(event.repeated(1)),
                    EventBytes.location(event));
        }
    }

    /** {@code event} is the index of an event of the page, or the bitwise complement of the index of an added event. */
    private record Link(long event, String text, boolean followsGap) {
    }

    private record LinkedSection(String text, List<Link> links) {
    }

    private record Story(List<LinkedSection> sections, List<Event> added, List<Long> trigger) {
    }

    private TraceViewer() {
    }

    /**
     * Adds what the header of a page shows. The page ignores the failures of other seeds.
     *
     * @param similarTrigger for the page of a run before shrinking, the events of the minimal trigger. They belong to another run, so the
     *                       page matches each one with an event of the same kind and thread. It prefers the same text, then the same
     *                       source location, then the nearest time
     */
    public static void addFailure(Path page, Failure failure, List<TraceEvent> similarTrigger) throws IOException {
        append(page, "failure", new Header(failure, similarTrigger.stream().map(event -> Event.of(event, 0)).toList()));
    }

    /**
     * Adds the explanation of a failure to the page of the run that it explains. Its reads, writes and wakeups become rows.
     *
     * @param trigger the faults and injected delays of the minimal run; if there are none, the page opens at the failure
     * @param index   returns the index of an event in the page, or that of the next event if the page lacks it
     */
    public static void addStory(Path page, List<Section> sections, List<TraceEvent> trigger,
            ToLongFunction<TraceEvent> index) throws IOException {
        List<Event> added = new ArrayList<>();
        List<LinkedSection> linked = new ArrayList<>();
        for (Section section : sections) {
            List<Link> links = new ArrayList<>();
            for (Line line : section.lines) {
                long event = index.applyAsLong(line.event);
                if (line.event.kind() == Kind.ACCESS || line.event.kind() == Kind.LINK) {
                    added.add(Event.of(line.event, event));
                    event = -added.size();
                }
                links.add(new Link(event, line.text, line.followsGap));
            }
            linked.add(new LinkedSection(section.text, links));
        }
        append(page, "story", new Story(linked, added, trigger.stream().map(index::applyAsLong).toList()));
    }

    /** Returns whether a file is a page that was written completely. */
    public static boolean isComplete(Path page) throws IOException {
        if (!Files.isRegularFile(page) || Files.size(page) < END.length) {
            return false;
        }
        try (var file = new RandomAccessFile(page.toFile(), "r")) {
            byte[] found = new byte[END.length];
            file.seek(file.length() - END.length);
            file.readFully(found);
            return Arrays.equals(found, END);
        }
    }

    private static void append(Path page, String name, Object data) throws IOException {
        if (!isComplete(page)) {
            throw new IOException("cannot add the " + name + " to [" + page
                    + "]: expected a complete trace viewer page. Replay the seed to write the page again.");
        }
        String json = Json.forScript(data);
        try (var file = new RandomAccessFile(page.toFile(), "rw")) {
            file.seek(file.length() - END.length);
            file.write(("</script><script class=\"" + name + "\" type=\"application/json\">" + json + EventPicture.END)
                    .getBytes(UTF_8));
        }
    }
}

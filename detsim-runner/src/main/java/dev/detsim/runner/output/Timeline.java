package dev.detsim.runner.output;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.EventTable;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.CausalChain.Row;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats the rows of a causal chain briefly, for a console. */
final class Timeline {
    /** Marks a row before which events are left out. */
    static final String GAP = "⋮";
    /** The node that runs the test method. */
    private static final String TEST = "test";
    /** Nodes start in the JVM's working directory, so this prefix adds nothing to a path. */
    private static final String WORKING_DIRECTORY = Path.of("").toAbsolutePath().toString();
    private static final int MOST_BRIEF_LETTERS = 180;
    private static final int MOST_EXCEPTION_LETTERS = 280;

    private static final int MOST_NAME_LETTERS = 44;
    /** A printed frame outside the JDK and detsim, with its class and method. */
    private static final Pattern PRINTED_FRAME = Pattern
            .compile("\\tat (?!java\\.|jdk\\.|dev\\.detsim\\.)(?:[\\w./@]+[./])?([\\w$]+\\.[\\w$<>]+\\([^)]*\\))");

    private Timeline() {
    }

    /** Returns the rows of a causal chain for a console. They omit the node if only the test's node takes part. */
    static String brief(List<Row> rows) {
        var events = rows.stream().map(Row::event).toList();
        long end = events.stream().mapToLong(TraceEvent::nanos).max().orElse(0);
        boolean hasOneNode = events.stream().allMatch(event -> event.node().equals(TEST) || event.place().isEmpty());
        var time = EventTable.column(events, event -> time(event.nanos(), end), "");
        var place = EventTable.column(events,
                event -> Plain.shortened(
                        hasOneNode && !event.thread().isEmpty() ? Plain.name(event.thread()) : EventTable.place(event),
                        MOST_NAME_LETTERS),
                "-");
        var margin = rows.stream().anyMatch(Row::followsGap) ? "  " : "";
        return rows.stream().map(row -> EventTable.row("  %s%s  %s  ".formatted(row.followsGap() ? GAP + " " : margin,
                time.apply(row.event()), place.apply(row.event())), briefLines(row))).collect(Collectors.joining("\n"));
    }

    /** Returns what happens in a row of a causal chain, without its time and thread. */
    static String text(Row row) {
        return String.join("\n", briefLines(row));
    }

    /** Returns the number of lines that a row takes on a console. */
    static int height(Row row) {
        return briefLines(row).size();
    }

    private static List<String> briefLines(Row row) {
        var event = row.event();
        var lines = new ArrayList<>(briefLines(event));
        if (!lines.isEmpty()) {
            lines.addLast(lines.removeLast() + row.note());
        }
        row.instead().ifPresent(other -> lines.add("^ first difference; the passing run has: "
                + (event.payload() instanceof Payload.Access own && other.payload() instanceof Payload.Access access
                        && own.frame().equals(access.frame()) ? action(access)
                                : briefLines(other).stream().findFirst().orElse(""))));
        return lines;
    }

    /** Returns a stack trace, or a record of {@code java.util.logging}, in one line. Their first lines say little alone. */
    private static Optional<String> folded(String printed) {
        var lines = printed.lines().toList();
        var frames = lines.stream().map(PRINTED_FRAME::matcher).filter(Matcher::lookingAt).map(frame -> frame.group(1))
                .limit(EventTable.MOST_LINES).toList();
        var message = lines.stream().skip(1).limit(1).filter(line -> line.matches("[A-Z]+: .*")).findFirst();
        return message.isEmpty() && frames.isEmpty() ? Optional.empty()
                : Optional.of("prints: "
                        + Plain.shortened(message.orElse(lines.getFirst()), MOST_BRIEF_LETTERS, MOST_BRIEF_LETTERS / 2)
                        + (frames.isEmpty() ? "" : ", at " + String.join(" < ", frames)));
    }

    private static List<String> briefLines(TraceEvent event) {
        var printed = event.kind() == Kind.OUTPUT ? folded(event.detail()) : Optional.<String>empty();
        if (printed.isPresent()) {
            return List.of(printed.get());
        }
        return event.payload() instanceof Payload.Access access ? List.of(brief(access))
                : EventTable.description(event, EventTable.mostLines(event, EventTable.MOST_LINES + 1, 1),
                        line -> shortened(event,
                                relative(line)));
    }

    /** Returns a line with relative paths. */
    static String relative(String line) {
        return line.replace(WORKING_DIRECTORY + "/", "").replace(WORKING_DIRECTORY + " ", ". ");
    }

    /** Returns an access in one line. Long values are cut, but its source location is not. */
    static String brief(Payload.Access access) {
        return action(access) + " at " + Location.brief(access.frame());
    }

    private static String action(Payload.Access access) {
        return Plain.shortened(Plain.line(access.action()), MOST_BRIEF_LETTERS * 3 / 4);
    }

    /** A log line ends with its message, after a long prefix, and an exception with its source location. */
    private static String shortened(TraceEvent event, String line) {
        return event.kind() == Kind.OUTPUT && line.length() > MOST_BRIEF_LETTERS
                ? Plain.shortened(line, MOST_BRIEF_LETTERS, MOST_BRIEF_LETTERS * 3 / 4)
                : event.payload() instanceof Payload.Thrown
                        ? Plain.shortened(line, MOST_EXCEPTION_LETTERS, MOST_EXCEPTION_LETTERS / 2)
                        : Plain.shortened(line, MOST_BRIEF_LETTERS);
    }

    /** Returns a virtual time in the unit that suits a run of this length. */
    static String time(long nanos, long end) {
        return end < 1_000_000 ? scaled(nanos, 3, 1) + " µs"
                : end < 1_000_000_000 ? scaled(nanos, 6, 3) + " ms" : scaled(nanos, 9, 4) + " s";
    }

    private static String scaled(long nanos, int scale, int digits) {
        return BigDecimal.valueOf(nanos, scale).setScale(digits, RoundingMode.DOWN).toPlainString();
    }
}

package dev.detsim.runner.report;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.cause.CausalChain.Row;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats events as a table with virtual time, thread and description. */
final class Timeline {
    /** Marks a row before which events are left out. */
    static final String GAP = "⋮";
    /** The node that runs the test method. */
    private static final String TEST = "test";
    /** Nodes start in the JVM's working directory, so this prefix adds nothing to a path. */
    private static final String WORKING_DIRECTORY = Path.of("").toAbsolutePath().toString();
    private static final int MOST_LINES = 2;
    private static final int MOST_LINES_OF_A_FAULT = 6;
    private static final int MOST_HIGHLIGHTED_LINES = 10;
    private static final int MOST_BRIEF_LETTERS = 180;
    private static final int MOST_EXCEPTION_LETTERS = 280;

    private static final int MOST_NAME_LETTERS = 44;
    /** A printed frame outside the JDK and detsim, with its class and method. */
    private static final Pattern PRINTED_FRAME = Pattern
            .compile("\\tat (?!java\\.|jdk\\.|dev\\.detsim\\.)(?:[\\w./@]+[./])?([\\w$]+\\.[\\w$<>]+\\([^)]*\\))");

    private Timeline() {
    }

    /** Returns rows for a file: exact times, step numbers, and long texts. */
    static String full(List<TraceEvent> events) {
        var time = column(events, event -> Figures.instant(event.nanos()), "");
        var step = column(events, event -> Figures.count(event.step()), "");
        var place = column(events, Timeline::place, "-");
        return events.stream().map(event -> row(
                "  %s  step %s  %s  ".formatted(time.apply(event), step.apply(event), place.apply(event)),
                description(event, mostLines(event, MOST_LINES_OF_A_FAULT, MOST_LINES), Plain::line)))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the rows of a causal chain for a console. They omit the node if only the test's node takes part. */
    static String brief(List<Row> rows) {
        var events = rows.stream().map(Row::event).toList();
        long end = events.stream().mapToLong(TraceEvent::nanos).max().orElse(0);
        boolean hasOneNode = events.stream().allMatch(event -> event.node().equals(TEST) || event.place().isEmpty());
        var time = column(events, event -> time(event.nanos(), end), "");
        var place = column(events,
                event -> Plain.shortened(
                        hasOneNode && !event.thread().isEmpty() ? Plain.name(event.thread()) : place(event),
                        MOST_NAME_LETTERS),
                "-");
        var margin = rows.stream().anyMatch(Row::followsGap) ? "  " : "";
        return rows.stream().map(row -> row("  %s%s  %s  ".formatted(row.followsGap() ? GAP + " " : margin,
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
                .limit(MOST_LINES).toList();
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
                : description(event, mostLines(event, MOST_LINES + 1, 1), line -> shortened(event,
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

    private static int mostLines(TraceEvent event, int ofFault, int ofOthers) {
        return event.payload() instanceof Payload.Custom custom && custom.isHighlighted() ? MOST_HIGHLIGHTED_LINES
                : event.kind() == Kind.FAULT ? ofFault : ofOthers;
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

    private static String place(TraceEvent event) {
        return event.place().isEmpty() ? "-" : Plain.name(event.place());
    }

    /** Returns a function that pads a cell to the width of its column; {@code flag} is that of a format specifier. */
    private static Function<TraceEvent, String> column(List<TraceEvent> events, Function<TraceEvent, String> cell,
            String flag) {
        var format = "%" + flag + events.stream().map(cell).mapToInt(String::length).max().orElse(1) + "s";
        return event -> format.formatted(cell.apply(event));
    }

    private static String row(String start, List<String> lines) {
        return (start + String.join("\n" + " ".repeat(start.length()), lines)).stripTrailing();
    }

    private static List<String> description(TraceEvent event, int most, Function<String, String> cut) {
        var lines = ((event.kind() == Kind.OUTPUT ? "prints: " : "") + event.detail()).lines().toList();
        var shown = lines.stream().limit(most).map(cut).collect(Collectors.joining("\n"));
        var more = lines.size() > most ? " … and " + Figures.count(lines.size() - most, "more line") : "";
        return (shown + more).lines().toList();
    }
}

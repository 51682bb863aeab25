package dev.detsim.runner.common;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats events as a table with virtual time, thread and description. */
public final class EventTable {
    /** Maximum number of lines of most events. */
    public static final int MOST_LINES = 2;
    private static final int MOST_LINES_OF_A_FAULT = 6;
    private static final int MOST_HIGHLIGHTED_LINES = 10;

    private EventTable() {
    }

    /** Returns rows for a file: exact times, step numbers, and long texts. */
    public static String full(List<TraceEvent> events) {
        var time = column(events, event -> Figures.instant(event.nanos()), "");
        var step = column(events, event -> Figures.count(event.step()), "");
        var place = column(events, EventTable::place, "-");
        return events.stream().map(event -> row(
                "  %s  step %s  %s  ".formatted(time.apply(event), step.apply(event), place.apply(event)),
                description(event, mostLines(event, MOST_LINES_OF_A_FAULT, MOST_LINES), Plain::line)))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the number of lines that an event may take. */
    public static int mostLines(TraceEvent event, int ofFault, int ofOthers) {
        return event.payload() instanceof Payload.Custom custom && custom.isHighlighted() ? MOST_HIGHLIGHTED_LINES
                : event.kind() == Kind.FAULT ? ofFault : ofOthers;
    }

    /** Returns an event's node and thread. */
    public static String place(TraceEvent event) {
        return event.place().isEmpty() ? "-" : Plain.name(event.place());
    }

    /** Returns a function that pads a cell to the width of its column; {@code flag} is that of a format specifier. */
    public static Function<TraceEvent, String> column(List<TraceEvent> events, Function<TraceEvent, String> cell,
            String flag) {
        var format = "%" + flag + events.stream().map(cell).mapToInt(String::length).max().orElse(1) + "s";
        return event -> format.formatted(cell.apply(event));
    }

    /** Returns a row whose further lines are indented below its first. */
    public static String row(String start, List<String> lines) {
        return (start + String.join("\n" + " ".repeat(start.length()), lines)).stripTrailing();
    }

    /** Returns the first lines of an event, each shortened by {@code cut}. */
    public static List<String> description(TraceEvent event, int most, Function<String, String> cut) {
        var lines = ((event.kind() == Kind.OUTPUT ? "prints: " : "") + event.detail()).lines().toList();
        var shown = lines.stream().limit(most).map(cut).collect(Collectors.joining("\n"));
        var more = lines.size() > most ? " … and " + Figures.count(lines.size() - most, "more line") : "";
        return (shown + more).lines().toList();
    }
}

package dev.detsim.core.world.diagnostics;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.symptoms.NodeLogs;

/** Makes events of what threads print: one for each line, or for lines that were printed at once, however it was written. */
final class PrintedLines {
    /** What is printed without a line break may have no end. */
    private static final int MOST = 1 << 16;
    private final EventLog events;
    private final StringBuilder open = new StringBuilder();
    private final NodeLogs logs;
    private SimThread writer;
    private boolean isOfLogger;

    PrintedLines(EventLog events, NodeLogs logs) {
        this.events = events;
        this.logs = logs;
    }

    void print(SimThread by, String text, boolean isLogEntry) {
        if (writer != by) {
            end();
        }
        writer = by;
        isOfLogger = isLogEntry;
        if (open.length() < MOST) {
            open.append(text);
        }
        if (text.endsWith("\n")) {
            end();
        }
    }

    /** Nothing more is added to the line. */
    void end() {
        String text = open.toString().stripTrailing();
        open.setLength(0);
        if (!text.isEmpty()) {
            events.add(Kind.OUTPUT, writer.process.host().name(), writer, () -> new Payload.Text(text));
            logs.printed(writer, text, isOfLogger);
        }
    }
}

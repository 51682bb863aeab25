package dev.detsim.runner.jvm.launch;

import java.util.ArrayDeque;

/** The last lines of a stream. */
public final class LastLines {
    private static final int MOST = 20;

    private final ArrayDeque<String> lines = new ArrayDeque<>();

    /** Adds a line, and forgets the oldest if there are too many. */
    public synchronized void add(String line) {
        if (lines.size() == MOST) {
            lines.removeFirst();
        }
        lines.addLast(line);
    }

    /** Indented, after a heading; nothing if there was nothing. */
    @Override
    public synchronized String toString() {
        return lines.isEmpty() ? "" : "; its last output was:\n" + String.join("\n", lines).indent(2).stripTrailing();
    }
}

package dev.detsim.core.world.output;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** Puts seed, step, node, thread and time before each line that a world prints. No run sees these prefixes. */
public final class LinePrefix {
    private static volatile boolean on;
    private Object writer;
    private boolean inLine;

    LinePrefix() {
    }

    /** Whether the lines of the worlds of this JVM have prefixes from now on. */
    public static void set(boolean wanted) {
        on = wanted;
    }

    static boolean isOn() {
        return on;
    }

    /**
     * The bytes to print instead of those that {@code by} writes. If another thread has left a line open, that is ended
     * first.
     */
    byte[] apply(byte[] bytes, int from, int length, Object by, Supplier<String> where) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (inLine && writer != by) {
            out.write('\n');
            inLine = false;
        }
        writer = by;
        for (int i = from; i < from + length; i++) {
            if (!inLine) {
                out.writeBytes(("[" + where.get() + "] ").getBytes(StandardCharsets.UTF_8));
            }
            out.write(bytes[i]);
            inLine = bytes[i] != '\n';
        }
        return out.toByteArray();
    }
}

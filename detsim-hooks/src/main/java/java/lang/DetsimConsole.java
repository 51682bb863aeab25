package java.lang;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/**
 * What a logger that all worlds share writes to the console of a process whose test has redirected it. It is kept until the logger is
 * done, whose locks all worlds share, too: the test's own stream may let other threads run.
 */
final class DetsimConsole extends ByteArrayOutputStream {
    private final PrintStream target;
    private final PrintStream stream = new PrintStream(this);

    private DetsimConsole(PrintStream target) {
        this.target = target;
    }

    /** Where the calling logger is to write if {@code set} is the stream of its process: {@code real} unless a test has set it. */
    static PrintStream of(DetsimCarrier c, PrintStream set, PrintStream real) {
        if (c.outer.streams.isStandard(set)) {
            return real;
        }
        if (c.current.console == null || c.current.console.target != set) {
            deliver(c.current);
            c.current.console = new DetsimConsole(set);
        }
        return c.current.console.stream;
    }

    /** Hands it over. */
    static void deliver(DetsimContinuation thread) {
        DetsimConsole console = thread.console;
        if (console != null) {
            thread.console = null;
            console.target.write(console.buf, 0, console.count);
            console.target.flush();
        }
    }
}

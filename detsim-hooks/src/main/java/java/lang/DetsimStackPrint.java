package java.lang;

import java.io.OutputStream;
import java.io.PrintStream;

/** A stream that gathers a printed stack trace, and passes it on in one piece. */
final class DetsimStackPrint extends PrintStream {
    private final PrintStream to;
    private final StringBuilder text = new StringBuilder();

    private DetsimStackPrint(PrintStream to) {
        super(OutputStream.nullOutputStream(), false, to.charset());
        this.to = to;
    }

    /** {@code Throwable} prints with this method alone. */
    @Override
    public void println(Object line) {
        text.append(line).append(System.lineSeparator());
    }

    /** Begins a trace that is printed on {@code to}; returns the stream to use instead. */
    static PrintStream begin(PrintStream to) {
        DetsimWorld w = DetsimWorld.current();
        return w != null && w.streams.isStandard(to) ? new DetsimStackPrint(to) : to;
    }

    /** Ends a trace that was printed on {@code on}. */
    static void end(PrintStream on) {
        if (on instanceof DetsimStackPrint gathered) {
            byte[] all = gathered.text.toString().getBytes(gathered.charset());
            gathered.to.write(all, 0, all.length);
        }
    }
}

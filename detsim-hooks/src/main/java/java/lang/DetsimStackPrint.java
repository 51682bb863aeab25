package java.lang;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** A stream that gathers a printed stack trace, and passes it on in one piece. */
final class DetsimStackPrint extends PrintStream {
    private final PrintStream to;

    private DetsimStackPrint(PrintStream to) {
        super(new ByteArrayOutputStream(), false, to.charset());
        this.to = to;
    }

    /** Begins a trace that is printed on {@code to}; returns the stream to use instead. */
    static PrintStream begin(PrintStream to) {
        DetsimWorld w = DetsimWorld.current();
        return w != null && w.streams.isStandard(to) ? new DetsimStackPrint(to) : to;
    }

    /** Ends a trace that was printed on {@code on}. */
    static void end(PrintStream on) {
        if (on instanceof DetsimStackPrint gathered) {
            gathered.flush();
            byte[] all = ((ByteArrayOutputStream) gathered.out).toByteArray();
            gathered.to.write(all, 0, all.length);
        }
    }
}

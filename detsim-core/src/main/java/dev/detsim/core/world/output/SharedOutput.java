package dev.detsim.core.world.output;

import java.io.OutputStream;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * A standard stream of this JVM while worlds run. Loggers that all worlds share print there, in real mode: what they print for a thread
 * of a world is treated as the world's own output is.
 */
public final class SharedOutput extends OutputStream {
    private static @Nullable SharedOutput out;
    private static @Nullable SharedOutput err;

    private final PrintStream real;
    private final PrintStream seen;
    private final boolean isError;

    private SharedOutput(PrintStream real, boolean isError) {
        this.real = real;
        this.isError = isError;
        seen = new PrintStream(this, true, real.charset());
    }

    /** The first of several worlds begins. */
    public static void begin() {
        out = new SharedOutput(System.out, false);
        err = new SharedOutput(System.err, true);
        System.setOut(out.seen);
        System.setErr(err.seen);
    }

    /** The last one has ended: the streams are as before, unless somebody else has replaced them meanwhile. */
    public static void end() {
        if (System.out == out.seen) {
            System.setOut(out.real);
        }
        if (System.err == err.seen) {
            System.setErr(err.real);
        }
    }

    /** Returns what {@code System.out} is for the calling simulated process. */
    public static PrintStream ofProcess() {
        return DetsimOutputHooks.out(System.out);
    }

    /** Standard error as it was before the first of the worlds that run. */
    public static PrintStream realErr() {
        return err == null ? System.err : err.real;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        if (DetsimCarrier.current() instanceof DetsimCarrier c && c.home != null
                && c.home.streams instanceof StandardStreams streams) {
            streams.show(real, isError, bytes, from, length);
        } else {
            real.write(bytes, from, length);
        }
    }

    @Override
    public void flush() {
        real.flush();
    }
}

package dev.detsim.core.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.Consumer;

/** A stream that masks {@link Secrets}. It passes on whole lines, because a name and its value may be written separately. It is not thread-safe. */
public final class MaskedOutput extends OutputStream {
    /** Maximum number of bytes that wait for the end of their line. */
    private static final int LONGEST_LINE = 1 << 16;

    private final Consumer<byte[]> target;
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();

    /** Creates a stream for text in UTF-8. Lines without a secret reach the target byte for byte, in any encoding. */
    public MaskedOutput(Consumer<byte[]> target) {
        this.target = target;
    }

    /** Returns a thread-safe stream that prints to a console. */
    public static PrintStream to(PrintStream console) {
        return new PrintStream(new MaskedOutput(lines -> {
            console.print(new String(lines, UTF_8));
            console.flush();
        }), false, UTF_8);
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        int complete = length;
        while (complete > 0 && bytes[from + complete - 1] != '\n') {
            complete--;
        }
        waiting.write(bytes, from, complete);
        if (complete > 0 || waiting.size() >= LONGEST_LINE) {
            flush();
        }
        waiting.write(bytes, from + complete, length - complete);
    }

    /** Passes on what is waiting, even if its line is incomplete. */
    @Override
    public void flush() {
        if (waiting.size() > 0) {
            byte[] bytes = waiting.toByteArray();
            waiting.reset();
            String text = new String(bytes, UTF_8);
            String masked = Secrets.mask(text);
            target.accept(masked.equals(text) ? bytes : masked.getBytes(UTF_8));
        }
    }
}

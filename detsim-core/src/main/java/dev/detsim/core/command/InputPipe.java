package dev.detsim.core.command;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The standard input of a helper program, which discards all bytes. An answer does not say when the real program reads its input: {@code sort}
 * reads all of it first, whereas {@code cat} stops reading while its output is full. A write therefore never blocks, and the run gets a warning
 * where the second kind of program would deadlock.
 */
final class InputPipe extends OutputStream {
    private static final String MAY_DEADLOCK =
            """
                    a thread wrote more than 64 KiB to the standard input of %s, and only then read more than 64 KiB of output. \
                    With real pipes, that is a deadlock unless the program reads all its input before it writes. \
                    Read the output in another thread""";

    private final String program;
    private final Launch launch;
    private long written;
    /** The thread whose write has exceeded the pipe's capacity. */
    private @Nullable Thread filler;
    private boolean isClosed;

    InputPipe(String program, Launch launch) {
        this.program = program;
        this.launch = launch;
    }

    @Override
    public void write(int value) throws IOException {
        discard(1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        discard(length);
    }

    private void discard(int length) throws IOException {
        if (isClosed) {
            throw new IOException("Stream closed");
        }
        written += length;
        if (filler == null && written > OutputPipe.CAPACITY) {
            filler = Thread.currentThread();
        }
    }

    /** Returns whether the calling thread has written more than the pipe holds. */
    @SuppressWarnings("ReferenceEquality")
    boolean wasFilledByCaller() {
        return Thread.currentThread() == filler;
    }

    /** Warns that this thread has also left a pipe of the program's output full. */
    void warnOfDeadlock() {
        launch.warn(MAY_DEADLOCK, program);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}

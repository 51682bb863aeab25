package dev.detsim.core.command;

import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import java.io.InputStream;
import java.util.Objects;

/** The pipe of a helper program's standard output or error. The program blocks while it is full. Like a real pipe, it ignores interrupts. */
final class OutputPipe extends InputStream {
    /** The capacity of a pipe on Linux, in bytes. */
    static final int CAPACITY = 65_536;
    /** The JDK reads a pipe through a buffer of this size, in bytes. */
    private static final int READ_AHEAD = 8_192;

    private final ExitStatus status;
    private final InputPipe input;
    private final WaitQueue waiting;
    private byte[] content = new byte[0];
    private int position;
    /** The end of what the program has written, or will write if it stays alive. */
    private int limit;
    private boolean isClosed;
    private boolean hasReader;
    /** Whether the first reader has filled the program's standard input before. */
    private boolean isReadLate;

    /** Creates a pipe with a name for reports, such as {@code the standard output of git}. */
    OutputPipe(String name, ExitStatus status, InputPipe input, Launch launch) {
        this.status = status;
        this.input = input;
        waiting = launch.newQueue(
                () -> isFull() ? new Reason("a reader of " + name + ", whose pipe is full (64 KiB)", false, true)
                        : new Reason("bytes from " + name, false));
    }

    /** Writes all output of the program, and blocks until the rest fits into the pipe. Returns false if the pipe is closed before that. */
    boolean write(byte[] bytes) {
        content = bytes;
        limit = bytes.length;
        waiting.signalAll();
        if (isFull()) {
            status.blocks();
        }
        while (isFull() && !isClosed && !status.isSet()) {
            waiting.await(Long.MAX_VALUE, false);
        }
        return !isFull();
    }

    private boolean isFull() {
        return limit > room();
    }

    /** Returns the number of bytes that the program can have written by now. */
    private long room() {
        return Math.ceilDiv(position, READ_AHEAD) * (long) READ_AHEAD + CAPACITY;
    }

    /** Notes that the program has ended. Output that did not fit into the pipe is lost. */
    void end() {
        limit = (int) Math.min(limit, room());
        waiting.signalAll();
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, to.length);
        if (length == 0) {
            return 0;
        }
        isReadLate |= !hasReader && input.wasFilledByCaller();
        hasReader = true;
        status.awaitOutput();
        while (position == limit && !status.isSet()) {
            waiting.await(Long.MAX_VALUE, false);
        }
        if (status.isSet()) {
            end(); // The thread that has destroyed the program may not have got that far.
        }
        if (isReadLate && content.length > CAPACITY) {
            isReadLate = false;
            input.warnOfDeadlock();
        }
        return position == limit ? -1 : take(to, offset, Math.min(length, buffered()));
    }

    private int take(byte[] to, int offset, int length) {
        boolean wasFull = isFull();
        System.arraycopy(content, position, to, offset, length);
        position += length;
        if (wasFull && !isFull()) {
            waiting.signalAll();
        }
        return length;
    }

    private int buffered() {
        return (int) Math.min(limit, room()) - position;
    }

    @Override
    public int available() {
        return status.hasOutput() ? buffered() : 0;
    }

    @Override
    public void close() {
        isClosed = true;
        waiting.signalAll();
    }
}

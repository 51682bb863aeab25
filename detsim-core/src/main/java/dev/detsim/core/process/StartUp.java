package dev.detsim.core.process;

import java.util.OptionalLong;

/** How far a process has come with its start-up. Times are in virtual nanoseconds. */
public final class StartUp {
    private final long began;
    /** Negative before the first I/O operation. */
    private long firstIo = -1;
    private OptionalLong firstListen = OptionalLong.empty();

    StartUp(long began) {
        this.began = began;
    }

    /** Notes that the process uses the network or its disk. */
    public void usesDevice(long now) {
        if (firstIo < 0) {
            firstIo = now - began;
        }
    }

    /** Notes that the process listens on a port. */
    public void listens(long now) {
        if (firstListen.isEmpty()) {
            firstListen = OptionalLong.of(now - began);
        }
    }

    /** Returns when the process began. */
    public long began() {
        return began;
    }

    /** Returns how long it took until the process first used the network or its disk. */
    public OptionalLong untilIo() {
        return firstIo < 0 ? OptionalLong.empty() : OptionalLong.of(firstIo);
    }

    /** Returns how long it took until the process first listened on a port. */
    public OptionalLong untilListening() {
        return firstListen;
    }
}

package dev.detsim.programs;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Addresses of this machine that no other process uses, nor an earlier run, whose sockets may close late. */
final class Loopback {
    private static final int MOST = 254;
    private static final AtomicInteger GIVEN = new AtomicInteger();

    private Loopback() {
    }

    /** So many, in Linux's network of loopback: its two bytes in the middle are those of the process's number. */
    static List<String> hosts(int count) {
        long pid = ProcessHandle.current().pid();
        return IntStream.range(0, count).map(_ -> 1 + GIVEN.getAndIncrement() % MOST)
                .mapToObj(host -> "127." + (pid >> 8 & 0xff) + "." + (pid & 0xff) + "." + host).toList();
    }
}

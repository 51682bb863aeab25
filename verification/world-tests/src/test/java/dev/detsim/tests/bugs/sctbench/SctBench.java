package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Program;
import java.util.List;
import java.util.function.Supplier;

/**
 * A program of SCTBench, and in how many of 500 runs Fray 0.9.1 finds its bug.
 *
 * @param name    as it is published
 * @param program makes it
 * @param random  with Fray's random scheduler
 * @param pos     with partial order sampling
 * @param pct     with probabilistic concurrency testing
 */
public record SctBench(String name, Supplier<Program> program, String random, String pos, String pct) {
    /** All of them, in the order of their names. */
    public static final List<SctBench> ALL = List.of(
            of("Account", Account::new, 166, 169, 146),
            of("ArithmeticProg", ArithmeticProg::new, 500, 500, 500),
            of("BluetoothDriver", BluetoothDriver::new, 133, 249, 205),
            of("Carter01", Carter01::new, 226, 333, 89),
            of("CircularBuffer", CircularBuffer::new, 468, 464, 160),
            of("Deadlock01", Deadlock01::new, 310, 240, 83),
            of("Fsbench", Fsbench::new, 500, 500, 500),
            of("Lazy01", Lazy01::new, 173, 168, 157),
            of("Phase01", Phase01::new, 500, 500, 500),
            of("Queue", Queue::new, 499, 500, 132),
            of("Reorder3", () -> new Reorder(2, 1), 3, 28, 17),
            of("Reorder4", () -> new Reorder(3, 1), 0, 5, 5),
            of("Reorder5", () -> new Reorder(4, 1), 0, 3, 4),
            of("Reorder10", () -> new Reorder(9, 1), 0, 0, 0),
            of("Reorder20", () -> new Reorder(10, 10), 0, 0, 1),
            new SctBench("Reorder50", () -> new Reorder(49, 1), "0", "0 of 404", "0 of 264"),
            new SctBench("Reorder100", () -> new Reorder(99, 1), "0 of 254", "0 of 235", "0 of 185"),
            of("Stack", Stack::new, 288, 323, 142),
            of("StringBufferJDK", StringBufferJdk::new, 50, 51, 44),
            of("Sync01", Sync01::new, 500, 500, 500),
            of("Sync02", Sync02::new, 500, 500, 500),
            of("TokenRing", TokenRing::new, 92, 89, 86),
            of("Twostage", () -> new Twostage(1), 46, 74, 21),
            new SctBench("Twostage100", () -> new Twostage(99), "0 of 171", "0 of 154", "0 of 209"),
            of("WorkStealQueue", WorkStealQueue::new, 0, 23, 32),
            of("Wronglock", () -> new Wronglock(7), 138, 147, 33),
            of("Wronglock1", () -> new Wronglock(1), 86, 89, 45),
            of("Wronglock3", () -> new Wronglock(3), 137, 127, 43));

    private static SctBench of(String name, Supplier<Program> program, int random, int pos, int pct) {
        return new SctBench(name, program, "" + random, "" + pos, "" + pct);
    }

    @Override
    public String toString() {
        return name;
    }
}

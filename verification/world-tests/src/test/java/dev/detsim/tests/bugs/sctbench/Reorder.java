package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.stream.Stream;

/** Many threads write first one field, then another; a few look at both and must never see the first one alone. */
final class Reorder implements Program {
    private final int writers;
    private final Program[] readers;
    private volatile int a;
    private volatile int b;

    Reorder(int writers, int readers) {
        this.writers = writers;
        this.readers = Stream.generate(() -> (Program) this::read).limit(readers).toArray(Program[]::new);
    }

    @Override
    public void run() throws Exception {
        Crew.run(writers, this::write, readers);
    }

    private void write() {
        a = 1;
        b = -1;
    }

    private void read() {
        Crew.check(a == 0 && b == 0 || a == 1 && b == -1, "one field is written, the other is not");
    }
}

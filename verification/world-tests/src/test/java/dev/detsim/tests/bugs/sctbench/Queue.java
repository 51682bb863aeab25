package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.ArrayDeque;

/** What is put into a queue is noted in a list by turn; a turn without an element leaves a gap, and reader and list disagree. */
final class Queue implements Program {
    private static final int TURNS = 20;
    private final ArrayDeque<Integer> queue = new ArrayDeque<>();
    private final int[] noted = new int[TURNS];
    private boolean readersTurn;

    @Override
    public void run() throws Exception {
        Crew.run(this::write, this::read);
    }

    private void write() {
        for (int i = 0; i < TURNS; i++) {
            synchronized (this) {
                if (!readersTurn) {
                    noted[i] = i + 1;
                    queue.add(i + 1);
                    readersTurn = true;
                }
            }
        }
    }

    private void read() {
        for (int i = 0; i < TURNS; i++) {
            synchronized (this) {
                if (readersTurn) {
                    int read = queue.remove();
                    Crew.check(read == noted[i], "read " + read + ", noted was " + noted[i]);
                    readersTurn = false;
                }
            }
        }
    }
}

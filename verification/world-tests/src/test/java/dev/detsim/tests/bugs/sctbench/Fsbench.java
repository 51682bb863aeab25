package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.stream.IntStream;

/** A file system with one block less than it has files: who comes last looks for a free one behind the end. */
final class Fsbench implements Program {
    private static final int FILES = 27;
    private final Object[] locks = IntStream.range(0, FILES - 1).mapToObj(i -> "block " + i).toArray();
    private final boolean[] busy = new boolean[FILES - 1];

    @Override
    public void run() throws Exception {
        Crew.run(FILES, this::create);
    }

    private void create() {
        int block = 0;
        while (!take(block)) {
            block++;
        }
    }

    private boolean take(int block) {
        synchronized (locks[block]) {
            boolean free = !busy[block];
            busy[block] = true;
            return free;
        }
    }
}

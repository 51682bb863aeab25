package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** A ring of numbers: a turn counts for a thread also if it was not its turn, so the two sides get out of step. */
final class CircularBuffer implements Program {
    private static final int TURNS = 7;
    private final Lock lock = new ReentrantLock();
    private final int[] ring = new int[10];
    private int first;
    private int next;
    private boolean full;

    @Override
    public void run() throws Exception {
        Crew.run(() -> turns(this::send), () -> turns(this::receive));
    }

    private interface Turn {
        void take(int number);
    }

    private void turns(Turn turn) {
        for (int i = 0; i < TURNS; i++) {
            lock.lock();
            try {
                turn.take(i);
            } finally {
                lock.unlock();
            }
        }
    }

    private void send(int number) {
        if (!full) {
            ring[next] = number;
            next = (next + 1) % ring.length;
            full = true;
        }
    }

    private void receive(int number) {
        if (full) {
            int received = ring[first];
            first = (first + 1) % ring.length;
            full = false;
            Crew.check(received == number, "received " + received + " instead of " + number);
        }
    }
}

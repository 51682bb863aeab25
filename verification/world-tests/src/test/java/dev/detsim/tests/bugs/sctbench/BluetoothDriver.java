package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** A driver that is stopped between the moment in which a request sees that it is not, and the one in which it is counted. */
final class BluetoothDriver implements Program {
    private boolean stopping;
    private boolean stopped;
    private int pending = 1;

    @Override
    public void run() throws Exception {
        Crew.run(this::request, this::stop);
    }

    private void request() {
        if (enter()) {
            Crew.check(!stopped, "a request is served by a driver that has stopped");
            leave();
        }
    }

    private void stop() {
        stopping = true;
        if (leave() == 0) {
            stopped = true;
        }
    }

    private boolean enter() {
        if (stopping) {
            return false;
        }
        synchronized (this) {
            pending++;
        }
        return true;
    }

    private synchronized int leave() {
        return --pending;
    }
}

package dev.detsim.runner.jvm.launch;

/**
 * Separates a test from the interrupt flag that an earlier test has left on the build's thread. A sweep stops when its thread is
 * interrupted, so that flag would keep every seed from running.
 */
public final class Interrupts implements AutoCloseable {
    private final boolean wasSet = Thread.interrupted();

    private Interrupts() {
    }

    /** Clears the calling thread's flag until the result is closed. */
    public static Interrupts suspend() {
        return new Interrupts();
    }

    /** Throws if the thread has been interrupted since, because the test has then not run all of its seeds. */
    public void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("""
                    the thread [%s] was interrupted during a sweep: expected all seeds to run. Look for a timeout, or \
                    for a thread of another test that interrupts this one"""
                    .formatted(Thread.currentThread().getName()));
        }
    }

    @Override
    public void close() {
        if (wasSet) {
            Thread.currentThread().interrupt();
        }
    }
}

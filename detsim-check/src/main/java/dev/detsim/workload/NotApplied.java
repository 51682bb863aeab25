package dev.detsim.workload;

/** Tells the {@link Recorder} that an operation certainly had no effect. The cause is the exception of the system under test. */
final class NotApplied extends Exception {
    private static final long serialVersionUID = 1;

    NotApplied(Exception cause) {
        super(cause);
    }
}

package dev.detsim.runner.shrink;

/** An experiment has no result, for example because its time is over or its JVM has died. Nothing may be concluded from it. */
public final class NoResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message completes the word "because". */
    public NoResultException(String reason) {
        super(reason, null, false, false);
    }
}

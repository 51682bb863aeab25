package dev.detsim.core.trace;

/**
 * What a search can do to a {@link SystemCall}: give it an error of Linux, or one of the further faults of the search of error handling. Plans
 * use the names of the constants.
 */
public enum CallError {
    EIO("Input/output error"),
    ENOSPC("No space left on device"),
    EMFILE("Too many open files"),
    ECONNRESET("Connection reset by peer"),
    ECONNREFUSED("Connection refused"),
    EHOSTUNREACH("No route to host"),
    ENETUNREACH("Network is unreachable"),
    EADDRNOTAVAIL("Cannot assign requested address"),
    /** The file is deleted just before it is opened. */
    ENOENT("No such file or directory"),
    EACCES("Permission denied"),
    EAI_AGAIN("Temporary failure in name resolution"),
    TRUNCATED("the file has lost its second half", "an early end of input"),
    CLOSED("the peer closes the connection instead of sending more", "an early end of input"),
    SHORT("the first half of the data arrives before the rest", "a short read"),
    LATE("the peer's data arrives late", "a late reply"),
    SILENT("the peer sends nothing more", "a peer's silence"),
    STALLED("the peer stops reading", "a peer's silence"),
    INTERRUPT("the thread is interrupted", "an interrupt"),
    TIMEOUT("the timeout expires", "a timeout"),
    EXCEPTION("the callback throws an exception injected by detsim", "an exception in a callback"),
    SQL_ERROR("the database reports an error injected by detsim", "a database error"),
    /** The call succeeds. The run is the control of those in which it fails. */
    NOTHING("no fault", "no fault");

    /** The {@link #noun} of the errors of Linux. */
    public static final String IO_ERROR = "an I/O error";

    private final String message;
    private final String noun;

    CallError(String message) {
        this(message, IO_ERROR);
    }

    CallError(String message, String noun) {
        this.message = message;
        this.noun = noun;
    }

    /** Returns its kind, for the headline of a finding. */
    public String noun() {
        return noun;
    }

    /** Returns whether the call fails with an exception that has its {@link #message}, or that is an {@code IOException}. */
    public boolean isThrown() {
        return noun.equals(IO_ERROR) || this == EXCEPTION || this == SQL_ERROR;
    }

    /** Returns whether the peer is slow or silent, so that only a timeout can end a wait for it. */
    public boolean isDelay() {
        return this == LATE || this == SILENT || this == STALLED;
    }

    /** Returns the message of {@code strerror}, or else what happens. */
    public String message() {
        return message;
    }

    /** Returns its name, followed by the message of {@code strerror}. */
    public String text() {
        return name() + " (" + message + ")";
    }

    /** Returns whether it means that the caller's own machine is broken or exhausted, so that a correct process may stop. */
    public boolean isLocal() {
        return this == EIO || this == ENOSPC || this == EMFILE;
    }
}

package dev.detsim.servers;

/** A native server cannot be found or started, or has ended with an error. */
public final class NativeServerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception for a server that has itself ended with an error. */
    NativeServerException(String message) {
        super(message);
    }

    NativeServerException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns whether the server or its set-up has run and failed, as it could without detsim. */
    boolean isOfServer() {
        Throwable root = this;
        for (Throwable next = getCause(); next != null; next = next.getCause()) {
            root = next;
        }
        return root instanceof NativeServerException;
    }
}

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
}

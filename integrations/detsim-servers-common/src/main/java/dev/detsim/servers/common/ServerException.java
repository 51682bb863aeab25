package dev.detsim.servers.common;

import java.io.IOException;

/** A problem of the real server. Its message gives the cause and the remedy. */
public final class ServerException extends IOException {
    private static final long serialVersionUID = 1;

    /** Creates an exception without a cause. */
    public ServerException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public ServerException(String message, Throwable cause) {
        super(message, cause);
    }
}

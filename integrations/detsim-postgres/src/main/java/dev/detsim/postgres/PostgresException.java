package dev.detsim.postgres;

/** The real server cannot be found or started, has died, or was asked for something that a simulation cannot control. */
public final class PostgresException extends RuntimeException {
    private static final long serialVersionUID = 1;

    PostgresException(String message, Throwable cause) {
        super(message, cause);
    }
}

package dev.detsim.testcontainers.bridge;

/** detsim cannot provide the server of a container, although Docker might. The cause gives the reason and the remedy. */
public final class ServerUnavailable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ServerUnavailable(Exception cause) {
        super(cause);
    }
}

package dev.detsim.postgres.server;

/**
 * What {@code initdb} creates, in the manner of the official Docker image.
 *
 * @param database the database that clients use; the database {@code postgres} exists as well
 * @param user     the only superuser
 * @param password the superuser's password; if it is empty, the server trusts every client. It protects nothing: the permissions of the
 *                 {@link Workspace} keep other users from the server's socket
 * @param locale   {@code C}, {@code C.UTF-8} or a name such as {@code en_US.utf8}
 */
public record Cluster(String database, String user, String password, String locale) {
    /** The cluster of a test that asks for no other. */
    public static final Cluster DEFAULT = new Cluster("postgres", "postgres", "postgres", "C");

    Cluster withLocale(String other) {
        return new Cluster(database, user, password, other);
    }
}

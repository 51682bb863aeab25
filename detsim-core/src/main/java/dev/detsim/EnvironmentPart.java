package dev.detsim;

/**
 * Software outside the JVM that runs depend on, such as a database server. An {@link Integration} provides it as a service for
 * {@link java.util.ServiceLoader}, and it becomes a part of the environment fingerprint.
 */
public interface EnvironmentPart {
    /** Returns a lowercase word, such as {@code postgres}. */
    String name();

    /** Returns the version in use, without spaces or slashes. It is called outside of worlds, and must not fail if the software is missing. */
    String version();
}

package dev.detsim.testcontainers.bridge;

/** A container asks for something that its node would not honor. The message names it, as in {@code the file [/etc/motd]}. */
public final class UnsupportedFeature extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnsupportedFeature(String kind, Object value) {
        super("the " + kind + " [" + value + "]");
    }
}

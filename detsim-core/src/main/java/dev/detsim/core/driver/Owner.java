package dev.detsim.core.driver;

/**
 * A simulated process as a driver sees it: what opened a file or a socket. A new one for each run of a node. Compared by
 * identity.
 */
public interface Owner {
    /** The machine that the process runs on. */
    Host host();

    /** 1 for the first run of the node, 2 after the first restart, and so on. */
    int incarnation();

    /** False once the process has ended or is being killed. */
    boolean alive();

    /** Runs an action when the process has ended and none of its threads is left, unless the world ends first. */
    default void whenGone(Runnable action) {
    }

    /** Returns the process ID that the program sees. */
    default long pid() {
        return 1;
    }

    /** What it has open. */
    default FileTable files() {
        return new FileTable();
    }
}

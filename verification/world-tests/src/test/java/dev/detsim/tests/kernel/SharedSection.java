package dev.detsim.tests.kernel;

import java.util.concurrent.Callable;

/** A class that keeps its static state for the whole JVM, as all of this package do, and guards it. */
public final class SharedSection {
    private SharedSection() {
    }

    /** Does nothing, but nobody else may be here meanwhile. */
    public static synchronized void pass() {
        return;
    }

    /** Nobody else may be here until this is done. */
    public static synchronized <T> T call(Callable<T> section) throws Exception {
        return section.call();
    }
}

package dev.detsim.runner.run;

/** Prints something if the JVM is shut down too early: a tool that loses patience does not ask. */
public final class LastWords implements AutoCloseable {
    private final Thread hook;

    private LastWords(Thread hook) {
        this.hook = hook;
    }

    /** Prints these words if the JVM is shut down before the result is closed. */
    public static LastWords of(Runnable words) {
        var hook = Thread.ofPlatform().name("detsim-last-words").unstarted(words);
        Runtime.getRuntime().addShutdownHook(hook);
        return new LastWords(hook);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The words are being said.
        }
    }
}

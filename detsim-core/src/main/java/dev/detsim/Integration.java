package dev.detsim;

/**
 * The view of a world for a module that drives real software as part of it. Tests do not need it. Such a module also releases its
 * resources with {@link Sim#onEnd}, and reports its version as an {@link EnvironmentPart}.
 */
public interface Integration {
    /**
     * Fails the run as an uncaught exception of the calling thread does, even if {@link Sim#allowUncaught} permits that exception. Call it when
     * the module has lost control of its software, and then throw the exception.
     */
    void fail(Throwable exception);
}

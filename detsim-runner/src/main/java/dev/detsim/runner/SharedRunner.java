package dev.detsim.runner;

import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.session.SubjectRunner;
import org.jspecify.annotations.Nullable;

/**
 * The runner for all {@link SeedSweep}s of this JVM. They form one test run, which has one set of result files, one random base seed and
 * one budget for shrinking. The run ends when the JVM does, or when the options change.
 */
final class SharedRunner {
    private static volatile @Nullable SharedRunner current;

    private final Settings settings;
    private final SubjectRunner runner;

    static {
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("detsim-runner-close").unstarted(SharedRunner::close));
    }

    private SharedRunner(Surroundings around, Settings settings) {
        this.settings = settings;
        this.runner = new SubjectRunner(around, settings);
    }

    /** Runs a sweep, and throws unless it passes. */
    static synchronized void run(SweepSubject subject) {
        runner().run(subject, subject.defaults(), _ -> false).whole().outcome().thrown()
                .ifPresent(SharedRunner::rethrow);
    }

    private static SubjectRunner runner() {
        var around = Surroundings.real(SweepReplay.class);
        var settings = around.settings(around.options());
        var shared = current;
        if (shared == null || !shared.settings.equals(settings)) {
            close();
            settings.given().warnings()
                    .forEach(warning -> around.console().err().println("detsim: warning: " + warning));
            shared = new SharedRunner(around, settings);
            current = shared;
        }
        return shared.runner;
    }

    /** Takes no lock, because the JVM may be shut down during a sweep. */
    private static void close() {
        var shared = current;
        if (shared != null) {
            shared.runner.close();
        }
    }

    private static void rethrow(Throwable thrown) {
        switch (thrown) {
            case Error error -> throw error;
            case RuntimeException exception -> throw exception;
            default -> throw new AssertionError(thrown);
        }
    }
}

package dev.detsim.junit.suite;

import dev.detsim.core.run.Worlds;
import dev.detsim.core.world.Containers;
import dev.detsim.core.world.diagnostics.TestLog;
import org.jspecify.annotations.Nullable;

/** Receives the results of tests from a {@link TestRecorder}. Its methods are those of {@link TestLog} and {@link Containers}. */
interface TestSink {
    void end(String test, @Nullable Throwable failure, About about);

    default void begin(String test, About about) {
    }

    default void endRun(Throwable why) {
    }

    default void enterMethod() {
    }

    default void leaveMethod() {
    }

    default boolean isAlone() {
        return false;
    }

    /** Returns a sink for a world that keeps no results. */
    static TestSink withoutResults() {
        return (InWorld) (_, _, _) -> {
        };
    }

    /** Tells the containers of the calling world when a test method runs. */
    interface InWorld extends TestSink {
        @Override
        default void enterMethod() {
            Worlds.containers().ifPresent(Containers::enterTest);
        }

        @Override
        default void leaveMethod() {
            Worlds.containers().ifPresent(Containers::leaveTest);
        }
    }

    /** Returns the sink that writes to the log of a world. */
    static TestSink of(TestLog log) {
        return new InWorld() {
            @Override
            public void end(String test, @Nullable Throwable failure, About about) {
                log.end(test, failure, about);
            }

            @Override
            public void begin(String test, About about) {
                log.begin(test, about);
            }

            @Override
            public void endRun(Throwable why) {
                log.endRun(why);
            }

            @Override
            public boolean isAlone() {
                return log.isAlone();
            }
        };
    }
}

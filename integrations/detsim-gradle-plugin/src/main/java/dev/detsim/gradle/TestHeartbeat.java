package dev.detsim.gradle;

import dev.detsim.runner.common.plugin.Heartbeat;
import java.util.Optional;
import org.gradle.api.logging.Logger;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.TestDescriptor;
import org.gradle.api.tasks.testing.TestListener;
import org.gradle.api.tasks.testing.TestOutputEvent;
import org.gradle.api.tasks.testing.TestOutputListener;
import org.gradle.api.tasks.testing.TestResult;
import org.jspecify.annotations.Nullable;

/** Prints a line whenever the tests of a task have been silent for a while, as they are until the test JVM has found them. */
final class TestHeartbeat implements TestListener, TestOutputListener {
    private final Logger logger;
    private final String task;
    private volatile @Nullable Heartbeat heartbeat;
    private volatile boolean hasOutput;

    private TestHeartbeat(Test test) {
        logger = test.getLogger();
        task = test.getPath();
    }

    /** Watches a task whose tests are about to run. */
    static void watch(Test test) {
        var listener = new TestHeartbeat(test);
        test.addTestListener(listener);
        test.addTestOutputListener(listener);
    }

    @Override
    public void beforeSuite(TestDescriptor suite) {
        if (suite.getParent() == null) {
            heartbeat = new Heartbeat(Heartbeat.USUAL_PERIOD, time -> logger.lifecycle("detsim: {}: {} ({} s)", task,
                    hasOutput ? "the tests are still running" : "the test JVM is starting and finding the tests",
                    time.toSeconds()));
        }
    }

    @Override
    public void afterSuite(TestDescriptor suite, TestResult result) {
        Optional.ofNullable(heartbeat).filter(own -> suite.getParent() == null).ifPresent(Heartbeat::close);
    }

    @Override
    public void beforeTest(TestDescriptor test) {
    }

    @Override
    public void afterTest(TestDescriptor test, TestResult result) {
    }

    @Override
    public void onOutput(TestDescriptor test, TestOutputEvent event) {
        hasOutput = true;
        Optional.ofNullable(heartbeat).ifPresent(Heartbeat::beat);
    }
}

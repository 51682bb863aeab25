package dev.detsim.junit.suite;

import java.time.Duration;
import java.util.Map;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;

/** The build's test JVM, as the simulated part of an {@link EngineRun} sees it. That part may run in a daemon. */
interface UnitEvents extends EngineExecutionListener {
    /** Adds to the time that a node will be reported with, unless it has started. */
    void credit(TestDescriptor node, Duration time);

    /** Adds to the result of a node that has started, without finishing it. */
    void add(TestDescriptor node, TestExecutionResult result);

    /** Writes a file or directory of a node that has started, and publishes it. */
    void attach(TestDescriptor node, Attachment attachment);

    /** Runs tests without simulation in the test JVM, and returns their results by ID. */
    Map<String, Result> runPlainly(SuiteClass tests);
}

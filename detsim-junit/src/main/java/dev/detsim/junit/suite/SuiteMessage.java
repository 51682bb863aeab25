package dev.detsim.junit.suite;

import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.jvm.launch.RelayedThrowable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;

/** A message between {@link RemoteSuites} and its {@link SuiteHost}. Nodes are named by their unique IDs. */
sealed interface SuiteMessage {
    /** To the daemon, first: the trees of all engines after filtering, and the unique IDs that the request selects. */
    record Trees(List<Tree> trees, List<String> selectedIds) implements SuiteMessage {
    }

    /** The tree of an engine. Only detsim's own engine has no class. */
    record Tree(Optional<String> engineClass, MirroredNode root) {
    }

    /** To the daemon: simulate the units of an engine. */
    record Simulate(String root) implements SuiteMessage {
    }

    /** The answer: the leaves that the engine has to run without simulation. */
    record Remaining(List<String> leaves) implements SuiteMessage {
    }

    /** To the daemon: list tests that have run without simulation. */
    record FallBack(String name, long tests, String reason) implements SuiteMessage {
    }

    /** To the test JVM: report these events. */
    record Events(List<Event> events) implements SuiteMessage {
    }

    /** To the test JVM: run these tests without simulation. */
    record RunPlainly(SuiteClass tests) implements SuiteMessage {
    }

    /** The answer: the results, in the order in which the tests have ended. */
    record PlainResults(List<PlainResult> results) implements SuiteMessage {
    }

    /** The result of one such test. */
    record PlainResult(String id, Outcome outcome, About about) {
    }

    /** The answer to any other message. */
    record Nothing() implements SuiteMessage {
    }

    /** A call of {@link UnitEvents}. */
    sealed interface Event {
        String node();
    }

    record Credited(String node, Duration time) implements Event {
    }

    record Started(String node) implements Event {
    }

    record Added(String node, Outcome outcome) implements Event {
    }

    record Finished(String node, Outcome outcome) implements Event {
    }

    record Skipped(String node, String reason) implements Event {
    }

    /** {@code node} is the container of the new test. */
    record Registered(String node, MirroredNode test) implements Event {
    }

    record Published(String node, Map<String, String> values) implements Event {
    }

    record Attached(String node, Attachment attachment) implements Event {
    }

    /** A {@link TestExecutionResult}. */
    record Outcome(TestExecutionResult.Status status, Optional<RelayedThrowable> thrown) {
        static Outcome of(TestExecutionResult result) {
            return new Outcome(result.getStatus(), result.getThrowable().map(RelayedThrowable::of));
        }

        TestExecutionResult toResult() {
            return toResult(thrown.map(RelayedThrowable::toThrowable));
        }

        TestExecutionResult toResult(Optional<Throwable> original) {
            return switch (status) {
                case SUCCESSFUL -> TestExecutionResult.successful();
                case ABORTED -> TestExecutionResult.aborted(original.orElse(null));
                case FAILED -> TestExecutionResult.failed(original.orElse(null));
            };
        }
    }

    default byte[] encode() {
        try {
            return Codec.encoded(this);
        } catch (IOException e) {
            throw new IllegalStateException("cannot send a message to detsim's other JVM: " + e, e);
        }
    }

    static SuiteMessage decode(byte[] bytes) {
        try {
            return (SuiteMessage) Codec.decoded(bytes);
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot read a message from detsim's other JVM: " + e, e);
        }
    }
}

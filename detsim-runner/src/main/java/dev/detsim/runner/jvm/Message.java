package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import java.util.List;
import java.util.Map;

/** A message between a JVM and one that it has started to run seeds. */
sealed interface Message {
    /**
     * To the other JVM, first.
     *
     * @param properties system properties to be set; others are to be removed
     * @param assertions what the loader of the class path answers to classes that ask for their assertions
     * @param platform   the same for the loader of the platform
     * @param early      classes to be loaded before the agent comes
     * @param load       whether a thread beside the worlds is to keep a processor busy now and then
     */
    record Settings(Map<String, String> properties, AssertionStatus assertions, AssertionStatus platform,
            List<String> early, boolean load)
            implements
                Message {
    }

    /** To the other JVM: run a seed. */
    record Order(long id, Subject subject, RunOptions options) implements Message {
    }

    /** The run that was ordered has begun. */
    record Begun(long id) implements Message {
    }

    /** The run that was ordered has ended. */
    record Ended(long id, RunResult result) implements Message {
    }

    /** Worlds of the other JVM have loaded classes with assertions that add up over seeds, here. */
    record Asserting(Map<String, StackTraceElement> places) implements Message {
    }

    /** The other JVM has loaded code that is simulated less closely than usual. */
    record Gaps(List<String> notes) implements Message {
    }

    /** No world can be run. */
    record Refused(long id, String why) implements Message {
    }

    /** A sign of life. */
    record Alive() implements Message {
    }

    /** The JVM is about to end itself. */
    record Dying(String why) implements Message {
    }
}

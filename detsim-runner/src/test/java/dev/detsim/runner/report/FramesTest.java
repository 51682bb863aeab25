package dev.detsim.runner.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FramesTest {
    @Test
    void whatFailedInDetsimItselfIsShownWithItsStack() {
        var cause = at(new IndexOutOfBoundsException("7"), "java.util.ArrayList", "dev.detsim.fs.model.Disk");
        var thrown =
                at(new IllegalStateException("the simulation itself failed", cause), "dev.detsim.core.world.World");
        assertThat(Frames.brief(thrown, 5)).containsExactly("caused by java.lang.IndexOutOfBoundsException: 7",
                "at java.util.ArrayList.run(Unknown Source)", "at dev.detsim.fs.model.Disk.run(Unknown Source)");
    }

    @Test
    void ofWhatFailedInTheUsersCodeOnlyThatIsShown() {
        var cause = at(new IndexOutOfBoundsException("7"), "java.util.ArrayList", "com.acme.Log",
                "dev.detsim.core.world.World");
        var thrown = at(new IllegalStateException("broken", cause), "com.acme.Test");
        assertThat(Frames.brief(thrown, 5)).containsExactly("at com.acme.Test.run(Unknown Source)",
                "caused by java.lang.IndexOutOfBoundsException: 7", "at com.acme.Log.run(Unknown Source)");
    }

    @Test
    void whatTestsAssertAndWaitWithIsNotTheUsersCode() {
        var thrown = at(new AssertionError("not in time"), "org.awaitility.core.ConditionAwaiter",
                "org.awaitility.core.ConditionFactory", "org.awaitility.core.AssertionCondition",
                "org.assertj.core.api.AbstractAssert", "java.util.concurrent.FutureTask", "com.acme.Test");
        assertThat(Frames.brief(thrown, 5)).containsExactly("at com.acme.Test.run(Unknown Source)");
    }

    private static Throwable at(Throwable thrown, String... classes) {
        thrown.setStackTrace(Stream.of(classes)
                .map(name -> new StackTraceElement(name, "run", null, -1)).toArray(StackTraceElement[]::new));
        return thrown;
    }
}

package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FramesTest {
    private static final OwnFrames OWN = new OwnFrames(name -> name.startsWith("com.acme."));

    @Test
    void whatFailedInDetsimItselfIsShownWithItsStack() {
        var cause = at(new IndexOutOfBoundsException("7"), "java.util.ArrayList", "dev.detsim.fs.model.Disk");
        var thrown =
                at(new IllegalStateException("the simulation itself failed", cause), "dev.detsim.core.world.World");
        assertThat(Frames.brief(thrown, 5, OWN)).containsExactly("caused by java.lang.IndexOutOfBoundsException: 7",
                "at java.util.ArrayList.run(Unknown Source)", "at dev.detsim.fs.model.Disk.run(Unknown Source)");
    }

    @Test
    void ofWhatFailedInTheUsersCodeOnlyThatIsShown() {
        var cause = at(new IndexOutOfBoundsException("7"), "java.util.ArrayList", "com.acme.Log",
                "dev.detsim.core.world.World");
        var thrown = at(new IllegalStateException("broken", cause), "com.acme.Test");
        assertThat(Frames.brief(thrown, 5, OWN)).containsExactly("at com.acme.Test.run(Unknown Source)",
                "caused by java.lang.IndexOutOfBoundsException: 7", "at com.acme.Log.run(Unknown Source)");
    }

    @Test
    void whatTestsAssertAndWaitWithIsNotTheUsersCode() {
        var thrown = at(new AssertionError("not in time"), "org.awaitility.core.ConditionAwaiter",
                "org.awaitility.core.ConditionFactory", "org.awaitility.core.AssertionCondition",
                "org.assertj.core.api.AbstractAssert", "java.util.concurrent.FutureTask", "com.acme.Test");
        assertThat(Frames.brief(thrown, 5, OWN)).containsExactly("at com.acme.Test.run(Unknown Source)");
    }

    @Test
    void theUsersFrameFollowsThoseOfALibrary() {
        var thrown = inSource(new IllegalStateException("torn"), "org.json.Token", "org.json.Parser", "org.json.Mapper",
                "com.acme.Journal", "com.acme.Test");
        assertThat(Frames.brief(thrown, 2, OWN)).containsExactly("at org.json.Token.run(A.java:7)",
                "at org.json.Parser.run(A.java:7)", "… at com.acme.Journal.run(A.java:7)");
        assertThat(Frames.brief(thrown, 3, OWN)).endsWith("at com.acme.Journal.run(A.java:7)");
        assertThat(Frames.brief(thrown, 4, OWN)).hasSize(4);
    }

    @Test
    void itIsFoundInTheMiddleOfAChainOfCauses() {
        var root = inSource(new IllegalStateException("torn"), "org.json.Token");
        var wrapper = inSource(new IllegalStateException("cannot recover", root), "com.acme.Journal");
        assertThat(Frames.brief(inSource(new IllegalStateException("failed", wrapper), "org.pool.Worker"), 2, OWN))
                .containsExactly("at org.pool.Worker.run(A.java:7)", "caused by java.lang.IllegalStateException: torn",
                        "at org.json.Token.run(A.java:7)", "wrapped at com.acme.Journal.run(A.java:7)");
    }

    private static Throwable inSource(Throwable thrown, String... classes) {
        thrown.setStackTrace(Stream.of(classes).map(name -> new StackTraceElement(name, "run", "A.java", 7))
                .toArray(StackTraceElement[]::new));
        return thrown;
    }

    private static Throwable at(Throwable thrown, String... classes) {
        thrown.setStackTrace(Stream.of(classes)
                .map(name -> new StackTraceElement(name, "run", null, -1)).toArray(StackTraceElement[]::new));
        return thrown;
    }
}

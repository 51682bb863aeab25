package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No rule may forgive a failure of the agent. Such a failure is permanent, so each build needs its own JVM. */
@Tag("slow")
class AgentFailureTest {
    private static final String REASON = "an injected failure of the agent";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(classes = {WithNativeCode.class, WithATool.class})
    void aFallbackDoesNotHideIt(Class<?> sample) throws Exception {
        assertFails(build(sample));
    }

    @Test
    void aBaselineDoesNotHideItWithABudgetAndACorpus() throws Exception {
        assertFails(excused().with("budget=1ms", "corpus=" + Files.createDirectory(home.resolve("corpus"))));
    }

    @Test
    void aBaselineDoesNotHideItFromTheMergeOfShards() throws Exception {
        var build = excused().with("shards=1", "results=" + home.resolve("results"));
        build.with("shard=0").runInChildJvm(List.of());
        assertFails(build.with("shard=merge"));
    }

    private Build build(Class<?> sample) {
        return Build.of(home, sample).with("all=true", "seeds=1");
    }

    private Build excused() throws Exception {
        return build(Alone.class).withBaseline(List.of(Alone.class.getName() + " :: java.lang.IllegalStateException"));
    }

    private static void assertFails(Build build) throws Exception {
        var result = build.runInChildJvm(List.of()).expectStatus(1);
        assertThat(result.console()).contains(REASON);
        assertThat(result.section(BuildResult.FAILURES)).as(result.output()).isNotEmpty();
        assertThat(result.report().array("failed")).isNotEmpty();
    }

    /** Returns whether this call was the first one in the JVM, which is the simulated one. */
    private static boolean breakTheAgent() throws ReflectiveOperationException {
        var failure = Class.forName("java.lang.DetsimStartup").getField("failure");
        boolean isFirst = failure.get(null) == null;
        failure.set(null, REASON);
        return isFirst;
    }

    static class Alone {
        @Test
        void breaksTheAgent() throws Exception {
            breakTheAgent();
        }
    }

    /** Passes without simulation. It has no second test, whose simulation would reveal the failure of the agent. */
    static class WithNativeCode {
        @Test
        void needsNativeCode() throws Exception {
            if (breakTheAgent()) {
                throw new UnsatisfiedLinkError("no library in a simulation");
            }
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class WithATool extends Alone {
        @Test
        void callsATool() throws Exception {
            Triggers.startProcess();
        }
    }
}

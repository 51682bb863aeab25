package dev.detsim.tests.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.docs.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Checks the README's cluster test, from which {@code build/screenshot} makes the picture of the trace viewer. */
class ClusterExampleTest {
    @Test
    void theReadmeShowsTheWholeMethod() {
        String source = Repository.text("example/src/test/java/com/example/replicas/LostOrder.java");
        String method = source.substring(source.indexOf("    @Simulation"), source.indexOf("\n    record")).indent(-4);

        assertThat(Repository.text("README.md")).contains("```java\n" + method + "```");
    }

    @Tag("slow")
    @Test
    void theFailureShrinksToOnePartitionAndOneOrder() {
        var reports = EngineTestKit.engine("detsim").selectors(selectClass("com.example.replicas.LostOrder")).execute()
                .testEvents().failed().stream().map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().toString());
        String seed = Repository.text("README.md").replaceFirst("(?s).*-Ddetsim\\.seed=(\\d+).*", "$1");

        assertThat(reports).singleElement().asString().contains("seed " + seed + " failed")
                .contains("lost: a final read lacks", "Minimal trigger: 1 fault, 2 operations", "network partition",
                        "could not copy order", "\nTrace viewer: ");
    }
}

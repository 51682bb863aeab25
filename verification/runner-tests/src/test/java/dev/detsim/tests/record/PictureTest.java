package dev.detsim.tests.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The picture of a run knows what its nodes went through and what failed, from what the network and the nodes say. */
class PictureTest {
    private static String inflated(Path page) throws IOException {
        String text = Files.readString(page);
        String letters = text.substring(text.lastIndexOf("plain\">") + 7, text.lastIndexOf("</script>")).strip();
        try (var packed = new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(letters)))) {
            return new String(packed.readAllBytes(), UTF_8);
        }
    }

    @Test
    void nodesAreDownPausedAndCutOffUntilTheRunFails(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("run.html");
        RunOptions options = RunOptions.of(5).recorded(new RecordingPlan(0, Optional.of(page.toString())));
        Worlds.run(options, sim -> {
            List<Node> nodes = sim.nodes("n", 3);
            nodes.forEach(node -> node.main(() -> Thread.sleep(60_000)));
            nodes.reversed().subList(0, 2).forEach(Node::start);
            sim.network().partition(nodes.subList(0, 1), nodes.subList(1, 3));
            sim.network().from(nodes.get(1)).cut();
            nodes.get(1).pause();
            nodes.get(2).kill();
            throw new IllegalStateException("two leaders");
        });
        assertThat(inflated(page)).contains("\"seed\":\"5\"", "\"nodes\":[\"test\",\"n1\",\"n2\",\"n3\"]",
                "\"java.lang.IllegalStateException: two leaders\\n    at dev.detsim.tests.record.PictureTest.",
                span("DOWN", "n1") + "0,", span("CUT", "n1"), span("CUT", "n2"), span("PAUSED", "n2"),
                "\"words\":\"is killed\"");
    }

    private static String span(String state, String node) {
        return "{\"state\":\"%s\",\"node\":\"%s\",\"from\":".formatted(state, node);
    }

    private static int balance;

    @Tag("slow")
    @Test
    void whoWroteWhatTheFailureLooksAt(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("run.html");
        var watch = new Watch(List.of(), List.of(PictureTest.class.getName() + ".balance"));
        Worlds.run(RunOptions.of(5).recorded(new RecordingPlan(0, Optional.of(page.toString()), watch)), _ -> {
            balance = 5;
            balance = 7;
            assertThat(balance).isEqualTo(5);
        });
        assertThat(inflated(page)).containsPattern("Last writes to the fields that the failing lines read:"
                + "\\\\n  PictureTest.balance = 7, written by test/main at 0\\.\\d{9} s in PictureTest\\.\\S+\\(PictureTest.java:\\d+\\)"
                + "\\\\n    previous value: 5, written by test/main at ");
    }

    @Test
    void whatCleansUpComesAfterTheFailure(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("run.html");
        RunOptions options = RunOptions.of(5).recorded(new RecordingPlan(0, Optional.of(page.toString())));
        RunResult run = Worlds.run(options, sim -> {
            var wrong = new IllegalStateException("wrong");
            Worlds.failing(wrong);
            sim.node("cleans-up").main(() -> Thread.sleep(10)).start();
            Thread.sleep(1_000);
            throw wrong;
        });
        assertThat(inflated(page)).containsPattern("\"failed\":\\{\"step\":" + run.steps() + ",")
                .contains("\"cleans-up\"");
        assertThat(run.nanos()).isLessThan(1_000_000);
    }
}

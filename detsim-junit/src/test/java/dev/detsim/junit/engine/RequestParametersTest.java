package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.parity.Probes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Configuration parameters reach forks and replays, also from the launcher request, as with Surefire's {@code configurationParameters}. */
@Tag("slow")
class RequestParametersTest {
    private static final String LEAK = "a connection has leaked";

    private final Platform platform = new Platform();

    @BeforeEach
    void detectExtensions() {
        platform.options.putAll(Map.of("junit.jupiter.extensions.autodetection.enabled", "true", "detsim.seeds", "1"));
    }

    @Test
    void aForkAndTheReplayScriptOfASimulationFailToo() throws Exception {
        platform.options.put("detsim.forks", "1");

        assertThatScriptFails(platform.run(selectClass(Probes.Leaks.class)).getFirst().error());
    }

    @Test
    void theReplayScriptOfAPlainTestFailsToo() throws Exception {
        platform.options.put("detsim.all", "true");
        var shared = System.getProperty("detsim.share", ""); // detsim.all changes it for the whole JVM.
        try {
            assertThatScriptFails(platform.run(selectClass(Probes.Plain.Leaks.class)).getFirst().error());
        } finally {
            System.setProperty("detsim.share", shared);
        }
    }

    @Test
    void theReproduceCommandRepeatsASystemPropertyOfJupiter() {
        var name = "junit.jupiter.extensions.autodetection.enabled";
        System.setProperty(name, platform.options.remove(name));
        try {
            assertThat(platform.run(selectClass(Probes.Leaks.class)).getFirst().error())
                    .containsPattern("reproduce: .* \"?-D" + name + "=true");
        } finally {
            System.clearProperty(name);
        }
    }

    private static void assertThatScriptFails(String report) throws IOException, InterruptedException {
        assertThat(report).contains(LEAK);
        var script = Pattern.compile("(?m)\\S*target/detsim/\\S*-0$").matcher(report).results().findFirst()
                .orElseThrow().group();
        var replay = new ProcessBuilder("sh", script).redirectErrorStream(true).start();

        assertThat(new String(replay.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains(LEAK);
        assertThat(replay.waitFor()).isOne();
    }
}

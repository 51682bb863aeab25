package dev.detsim.programs.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The searches reach gRPC calls, and tell them apart by their methods. */
class GrpcSearchTest {
    /** Repeats a payment after any error, although it may have taken effect. Repeating the stream is harmless. */
    static final class Payments {
        @Simulation(seeds = 1)
        void paysOnce(Sim sim) throws Exception {
            var nodes = EchoNodes.start(sim);
            sim.faults(Faults.swarm().only(FaultKind.ERROR_REPLY).pace(Duration.ofMinutes(5), Duration.ofSeconds(1)),
                    List.of(nodes.server()));
            while (!EchoCall.stream(nodes.channel()).send("look").finish().rest().contains("status OK")) {
                Thread.sleep(100);
            }
            while (!EchoCall.unary(nodes.channel(), "pay").rest().contains("status OK")) {
                Thread.sleep(100);
            }
            assertThat(nodes.service().seen).containsOnlyOnce("pay");
        }
    }

    private static String output(String option, String value) {
        PrintStream usual = System.err;
        var text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            EngineTestKit.engine("detsim").selectors(selectMethod(Payments.class, "paysOnce", Sim.class))
                    .configurationParameters(
                            Map.of("detsim.races", "off", "detsim.explain", "0", "detsim.failures", "all",
                                    "detsim." + option, value))
                    .execute().testEvents().assertStatistics(events -> events.failed(1));
        } finally {
            System.setErr(usual);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    @Test
    void theSearchByCallSiteLosesTheReplyOfEachMethod() {
        assertThat(output("enumerate", "call-sites")).contains("error reply 504 for a call of test.Echo/Unary")
                .doesNotContain("not plain");
    }

    @Test
    void theSearchOfAllOperationsDoesToo() {
        assertThat(output("enumerate", "error-replies")).contains("6 cases", ": 1 failed",
                "error reply 504 for a call of test.Echo/Unary").doesNotContain("not plain", "had no fault");
    }
}

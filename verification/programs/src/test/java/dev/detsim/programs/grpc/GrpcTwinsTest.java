package dev.detsim.programs.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Both sides of a gRPC call see the same on a real JVM, in a simulation, and in one whose script makes detsim edit every frame. */
class GrpcTwinsTest {
    @Test
    void theLatestVersionBehavesAsOnARealJvm() throws Exception {
        compare();
    }

    /** This one has the shaded Netty. */
    @Test
    void aVersionThatIsTwoYearsOldDoesToo() throws Exception {
        String path = Stream.concat(Stream.of(new File("target/old-grpc").getAbsolutePath() + File.separator + "*"),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !new File(entry).getName().startsWith("grpc-")))
                .collect(Collectors.joining(File.pathSeparator));
        assertThat(AnotherJvm.of(GrpcTwinsTest.class).withAgent().classPath(path).run().succeeded())
                .anyMatch(line -> line.matches("passed with .*old-grpc.grpc-api.*"));
    }

    /** Runs the comparison, and one test each of holds, drops and error replies. */
    public static void main(String[] args) throws Exception {
        compare();
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectMethod(GrpcScriptTest.class, "aHeldCallIsOvertakenOnItsChannel"),
                        selectMethod(GrpcScriptTest.class, "aDroppedReplyIsRetriedByThePolicyAndTakesEffectTwice"),
                        selectMethod(GrpcScriptTest.class, "errorRepliesFailSingleCallsBeforeOrAfterTheirEffect"))
                .execute().testEvents().assertStatistics(events -> events.succeeded(3));
        System.out.println("passed with " + Server.class.getProtectionDomain().getCodeSource().getLocation());
    }

    private static void compare() throws Exception {
        List<String> real = onRealJvm();
        assertThat(real).contains("reset: client [status UNAVAILABLE], server [open, cancelled]",
                "partition: client [status DEADLINE_EXCEEDED]", "healed partition: client [late, status OK]");
        assertThat(simulated(0, false)).isEqualTo(real);
        assertThat(simulated(1, true)).isEqualTo(real);
    }

    private static List<String> onRealJvm() throws Exception {
        var service = new EchoService();
        Server server = service.start(0);
        try (var relay = new RealRelay(server.getPort())) {
            ManagedChannel channel = EchoCall.channel("localhost", relay.port()).build();
            try {
                return new GrpcScenarios(channel, service, relay).run();
            } finally {
                channel.shutdownNow();
            }
        } finally {
            server.shutdownNow();
        }
    }

    private static List<String> simulated(long seed, boolean hasScript) {
        var lines = new ArrayList<String>();
        Simulator.seed(seed).run(sim -> {
            if (hasScript) {
                sim.network().calls();
            }
            var nodes = EchoNodes.start(sim);
            lines.addAll(new GrpcScenarios(nodes.channel(), nodes.service(), nodes).run());
        });
        return lines;
    }
}

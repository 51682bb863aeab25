package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A node's settings have the effect that they have on a real JVM, and no effect on other nodes. */
class ConfiguredProgramTest {
    private static final Map<String, String> SETTINGS = Map.of("java.net.preferIPv4Stack", "true",
            "java.util.concurrent.ForkJoinPool.common.parallelism", "0", ConfiguredProgram.DISABLED,
            "TLSv1.3,TLS_RSA_*");

    @Test
    void aNodeBehavesLikeAJvmWithTheSameSettings() throws Exception {
        var options = SETTINGS.entrySet().stream().map(each -> "-D" + each.getKey() + "=" + each.getValue()).toList();
        var real = AnotherJvm.run(options, ConfiguredProgram.class, List.of()).succeeded();
        assertThat(real).contains("has IPv6: false", "a forked task runs in the caller: true", "initialized: yes yes");
        for (long seed = 0; seed < 3; seed++) {
            Simulator.seed(seed).run(sim -> {
                assertThat(node(sim, "configured", SETTINGS).call(ConfiguredProgram::describe)).isEqualTo(real);
                assertThat(node(sim, "default", Map.of()).call(ConfiguredProgram::describe)).contains("has IPv6: true",
                        "protocols: [TLSv1.3, TLSv1.2]", "initialized: yes yes");
            });
        }
    }

    @Test
    void aNodeWithoutIPv6ResolvesOnlyIPv4Addresses() {
        Simulator.seed(0).run(sim -> {
            sim.network().names().set("both", "fd00::1", "10.9.0.1");
            sim.network().names().set("six", "fd00::1");
            node(sim, "configured", SETTINGS).call(() -> {
                assertThat(InetAddress.getAllByName("both")).containsExactly(InetAddress.ofLiteral("10.9.0.1"));
                return assertThatThrownBy(() -> InetAddress.getAllByName("six"))
                        .hasMessage("six: No address associated with hostname");
            });
            assertThat(InetAddress.getAllByName("both")).hasSize(2);
            assertThat(InetAddress.ofLiteral("fd00::1").isReachable(1_000)).isFalse();
        });
    }

    @Test
    void thePreferenceForIPv4IsReadOnlyAtTheFirstUseOfTheNetwork() {
        Simulator.seed(0).run(sim -> {
            sim.network().names().set("both", "fd00::1", "10.9.0.1");
            InetAddress.getLocalHost();
            System.setProperty("java.net.preferIPv4Stack", "true");
            assertThat(InetAddress.getAllByName("both")).hasSize(2);
        });
    }

    private static Node node(Sim sim, String name, Map<String, String> properties) {
        Node node = sim.node(name).main(() -> Thread.sleep(Duration.ofDays(1)));
        new TreeMap<>(properties).forEach(node::property);
        return node.start();
    }
}

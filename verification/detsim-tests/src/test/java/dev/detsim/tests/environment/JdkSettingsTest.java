package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformLoggingMXBean;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

/** Settings that a real JVM has once, and that each process of a world has for itself. */
class JdkSettingsTest {
    @Test
    void aHostsFileComesBeforeTheNamesOfNodes() {
        Simulator.seed(0).run(sim -> {
            var node = sim.node("server");
            System.setProperty("jdk.net.hosts.file",
                    Files.writeString(Path.of("/hosts"), "# none\n10.9.8.7\tbilling.test billing # old\n").toString());

            assertThat(InetAddress.getAllByName("Billing")).containsExactly(InetAddress.ofLiteral("10.9.8.7"));
            assertThat(InetAddress.ofLiteral("10.9.8.7").getHostName()).isEqualTo("billing.test");
            assertThat(InetAddress.getAllByName("server")).containsExactly(node.address());
        });
    }

    @Test
    void aMissingKeyStoreFailsAsOnARealJvmAndOnlyInItsProcess() {
        Simulator.seed(0).run(sim -> {
            var other = sim.node("other").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            System.setProperty("javax.net.ssl.keyStore", "/no/such/store.p12");

            assertThatThrownBy(SSLContext::getDefault).isInstanceOf(NoSuchAlgorithmException.class);
            assertThat(SSLSocketFactory.getDefault().getClass().getSimpleName()).isEqualTo("DefaultSSLSocketFactory");
            assertThat(other.call(() -> SSLContext.getDefault().getProtocol())).isEqualTo("Default");
        });
    }

    @Test
    void theLoggingBeanListsTheLoggersOfItsProcess() {
        Simulator.seed(0).run(sim -> {
            var other = sim.node("other").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            String name = Logger.getLogger("shop.orders").getName();

            assertThat(loggers()).contains(name);
            assertThat(other.call(JdkSettingsTest::loggers)).doesNotContain(name);
        });
    }

    private static List<String> loggers() {
        return ManagementFactory.getPlatformMXBean(PlatformLoggingMXBean.class).getLoggerNames();
    }
}

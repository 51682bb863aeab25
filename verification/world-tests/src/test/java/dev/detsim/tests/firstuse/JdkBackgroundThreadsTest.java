package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.management.ObjectName;
import javax.management.monitor.StringMonitor;
import org.junit.jupiter.api.Test;

/** Each process has its own instance of a background thread that the JDK starts once per JVM. */
class JdkBackgroundThreadsTest {
    @Test
    void eachProcessDrainsItsOwnAbandonedResponses() {
        assertInEachProcess(() -> {
            try (var server = new ServerSocket(0)) {
                Thread.ofPlatform().daemon().start(() -> answerPartly(server));
                URI.create("http://localhost:" + server.getLocalPort() + "/").toURL().openStream().close();
                return Thread.getAllStackTraces().keySet().stream()
                        .anyMatch(thread -> thread.getName().equals("Keep-Alive-SocketCleaner"));
            }
        });
    }

    private static void answerPartly(ServerSocket server) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\nshort".getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().readAllBytes();
        } catch (IOException closedByTheClient) {
            // The client gives up on the rest of the response.
        }
    }

    @Test
    void eachProcessSchedulesItsOwnJmxMonitors() {
        assertInEachProcess(() -> {
            var monitor = new StringMonitor();
            ManagementFactory.getPlatformMBeanServer().registerMBean(monitor, new ObjectName("test:type=Monitor"));
            monitor.addObservedObject(new ObjectName(ManagementFactory.RUNTIME_MXBEAN_NAME));
            monitor.setObservedAttribute("VmName");
            monitor.setStringToCompare("another name");
            monitor.setNotifyDiffer(true);
            var notified = new CountDownLatch(1);
            monitor.addNotificationListener((_, _) -> notified.countDown(), null, null);
            monitor.start();
            return notified.await(1, TimeUnit.MINUTES);
        });
    }

    private static void assertInEachProcess(Callable<Boolean> works) {
        SimBody body = sim -> {
            for (String name : List.of("first", "second")) {
                var node = sim.node(name).main(() -> Thread.sleep(Duration.ofDays(1))).start();
                assertThat(node.call(works)).as(name).isTrue();
            }
            Thread.sleep(Duration.ofMinutes(1));
        };
        var first = Simulator.seed(0).result(body);
        assertThat(first.failure()).isEmpty();
        assertThat(Simulator.seed(0).result(body).hash()).isEqualTo(first.hash());
    }
}

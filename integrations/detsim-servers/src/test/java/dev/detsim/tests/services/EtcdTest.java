package dev.detsim.tests.services;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.junit.Simulation;
import dev.detsim.servers.NativeServer;
import dev.detsim.testcontainers.SimulatedContainers;
import java.net.URI;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class EtcdTest {
    static final String[] OPTIONS =
            {"--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://localhost:2379"};

    static {
        SimulatedContainers.map("coreos/etcd",
                (sim, name, container) -> NativeServer.command("etcd", OPTIONS).start(sim, name, 2379));
    }

    @Container
    static final GenericContainer<?> ETCD = new GenericContainer<>("coreos/etcd:v3.4.16")
            .withCommand("etcd " + String.join(" ", OPTIONS)).withExposedPorts(2379);

    @Simulation(seeds = 3)
    void isHealthy() throws Exception {
        var health = URI.create("http://" + ETCD.getHost() + ":" + ETCD.getMappedPort(2379) + "/health");
        try (var in = health.toURL().openStream()) {
            assertTrue(new String(in.readAllBytes(), UTF_8).contains("true"));
        }
    }
}

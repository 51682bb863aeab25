package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThatException;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The client of a {@link Service} and its servers, each on a machine of its own, while the network fails, and the servers. It gets
 * the answers that it would have got without.
 */
record Outages(Sim sim, Service service, List<Node> servers, Node client) {
    static String run(Sim sim, Service service) throws Exception {
        return new Outages(sim, service, sim.nodes("server", service.servers()), sim.node("client")).answers();
    }

    private String answers() throws Exception {
        sim.network().latency(Duration.ofMillis(1), Duration.ofMillis(20));
        List<String> hosts = servers.stream().map(Node::name).toList();
        for (int i = 0; i < hosts.size(); i++) {
            Service.Machine machine = new Service.Machine(i, hosts, Path.of("disk"));
            servers.get(i).main(() -> {
                service.serve(machine);
                Thread.sleep(Duration.ofDays(1));
            }).start();
        }
        CompletableFuture<String> answers = new CompletableFuture<>();
        client.main(() -> answers.complete(ask(hosts))).start();
        return answers.get();
    }

    private String ask(List<String> hosts) throws Exception {
        try (Service.Client connection = service.connect(hosts)) {
            List<String> answers = new ArrayList<>();
            answers.add(connection.insist(sim.seed()));
            try (Fault _ = sim.network().partition(List.of(client), servers)) {
                noAnswer(connection, 1);
            }
            answers.add(connection.insist(sim.seed() + 1));
            servers.forEach(Node::kill);
            noAnswer(connection, 2);
            servers.forEach(Node::restart);
            answers.add(connection.insist(sim.seed() + 2));
            try (Fault _ = sim.network().loss(0.1)) {
                servers.get(Math.floorMod(sim.seed(), servers.size())).restart();
                answers.add(connection.insist(sim.seed() + 3));
            }
            return answers.toString();
        }
    }

    /** What shows that the outage was one. */
    private void noAnswer(Service.Client connection, int question) {
        assertThatException().isThrownBy(() -> connection.ask(sim.seed() + question));
    }
}

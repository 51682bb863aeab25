package dev.detsim.programs.orders;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * What the service has confirmed is shipped, whatever fails meanwhile. Power stays on, since H2 does not force to the disk what it
 * confirms. With {@code -Ddetsim.check=all -Ddetsim.seeds=200} no seed may differ in another JVM.
 */
@Tag("slow")
class OrderServiceTest {
    private static final int ORDERS = 8;

    @Simulation(seeds = 1, timeLimit = "5m", races = "off")
    void shipsWhatItHasConfirmed(Sim sim) throws Exception {
        List<Node> servers = sim.nodes("orders", 3);
        List<String> hosts = servers.stream().map(Node::name).toList();
        servers.forEach(server -> server.main(() -> new OrderServer(server.name(), hosts, Path.of("data"))).start());
        sim.faults(Faults.swarm().without(FaultKind.POWER_OFF), servers);
        Customer customer = new Customer(hosts);
        List<String> confirmed = IntStream.range(0, ORDERS).mapToObj(i -> "order" + i + " item" + i).toList();
        for (String order : confirmed) {
            customer.order(order.split(" ")[0], order.split(" ")[1]);
        }
        sim.heal();
        sim.eventually("all that was confirmed is shipped", Duration.ofMinutes(1),
                () -> customer.shipped().equals(confirmed));
    }
}

package com.example.tickets;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.UniqueIdWorkload;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

class TicketServerTest {
    @Simulation(seeds = 100)
    void givesEachNumberOnce(Sim sim) throws Exception {
        Node server = sim.node("server").main(TicketServer.class).start().awaitPort(7000, Duration.ofSeconds(10));
        List<Node> clients = sim.nodes("client", 3);

        sim.faults(Faults.swarm().withLongOutages(), List.of(server, clients.get(0))); // chosen from the seed
        new UniqueIdWorkload(client -> TicketServerTest::ask).clients(clients).run(sim);
    }

    private static int ask() throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress("server", 7000), 1000);
            socket.setSoTimeout(1000);
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }
}

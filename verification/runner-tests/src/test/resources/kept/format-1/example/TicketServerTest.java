package com.example.tickets;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.check.DeterministicModel;
import dev.detsim.check.History;
import dev.detsim.check.Linearizability;
import dev.detsim.junit.Simulation;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

class TicketServerTest {
    private final History<String, Integer> history = new History<>();
    private final Set<Integer> numbers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger repeated = new AtomicInteger();

    @Simulation(seeds = 100)
    void givesEachNumberOnce(Sim sim) throws Exception {
        Node server = sim.node("server").main(TicketServer.class).start();
        List<Node> clients = sim.nodes("client", 3);
        clients.forEach(client -> client.main(() -> draw(client.name())).start());
        sim.always("no number is given twice", () -> repeated.get() == 0);

        sim.faults(Faults.swarm().quorum(0), List.of(server, clients.getFirst())); // drawn from the seed
        Thread.sleep(Duration.ofSeconds(10)); // of virtual time
        sim.heal();
        try (var _ = sim.network().partition(List.of(server), clients)) { // by hand, until the block ends
            Thread.sleep(Duration.ofSeconds(2));
        }

        int before = numbers.size();
        sim.eventually("numbers again", Duration.ofSeconds(5), () -> numbers.size() > before);
        Linearizability.verify(history, new Counter());
    }

    private void draw(String client) throws InterruptedException {
        while (true) {
            try {
                int number = history.run(client, "next", TicketServerTest::ask, e -> e instanceof ConnectException);
                repeated.addAndGet(numbers.add(number) ? 0 : 1);
            } catch (IOException e) {
                System.out.println(client + " got no answer: " + e.getMessage());
            }
            Thread.sleep(Duration.ofMillis(100));
        }
    }

    private static int ask() throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress("server", 7000), 1000);
            socket.setSoTimeout(1000);
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }

    /** What a counter does if nobody disturbs it. */
    record Counter() implements DeterministicModel<Integer, String, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Answer<Integer, Integer> apply(Integer last, String input) {
            return new Answer<>(last + 1, last + 1);
        }
    }
}

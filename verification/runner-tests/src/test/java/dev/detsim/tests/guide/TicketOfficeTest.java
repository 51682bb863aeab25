package dev.detsim.tests.guide;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.check.DeterministicModel;
import dev.detsim.check.DeterministicModel.Answer;
import dev.detsim.check.History;
import dev.detsim.check.Linearizability;
import dev.detsim.junit.Simulation;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

class TicketOfficeTest {
    private final AtomicInteger tickets = new AtomicInteger();
    private final Set<Integer> numbers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger repeated = new AtomicInteger();
    private final History<String, Integer> history = new History<>();

    @Simulation(seeds = 20)
    void givesEachNumberOnce(Sim sim) throws Exception {
        sim.always("no number is given twice", () -> repeated.get() == 0);
        for (Node node : sim.nodes("client", 2)) {
            node.main(() -> takeNumbers(node.name())).start();
        }

        sim.eventually("ten numbers", Duration.ofSeconds(5), () -> numbers.size() >= 10);
        Linearizability.verify(history, new Counter());
    }

    void takeNumbers(String client) throws InterruptedException {
        while (true) {
            int number = history.run(client, "next", tickets::incrementAndGet, e -> e instanceof ConnectException);
            repeated.addAndGet(numbers.add(number) ? 0 : 1);
            Thread.sleep(100);
        }
    }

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

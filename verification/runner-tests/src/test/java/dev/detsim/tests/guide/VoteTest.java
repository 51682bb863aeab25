package dev.detsim.tests.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Mailbox;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

class VoteTest {
    record VoteRequest(int term) {
    }

    record Vote(int term, boolean isGranted) {
    }

    @Simulation(seeds = 20)
    void votesOnceInATerm(Sim sim) throws Exception {
        sim.node("voter").main(() -> {
            Mailbox mailbox = sim.network().mailbox();
            Set<Integer> terms = new HashSet<>();
            while (true) {
                Mailbox.Letter<VoteRequest> request = mailbox.receive(VoteRequest.class);
                int term = request.message().term();
                mailbox.answer(request, new Vote(term, terms.add(term)));
            }
        }).start();
        Thread.sleep(1_000); // a message to a node without a mailbox is lost

        Mailbox mailbox = sim.network().mailbox();
        assertEquals(new Vote(3, true), mailbox.ask("voter", new VoteRequest(3), Vote.class, Duration.ofSeconds(5)));
        assertEquals(new Vote(3, false), mailbox.ask("voter", new VoteRequest(3), Vote.class, Duration.ofSeconds(5)));
    }
}

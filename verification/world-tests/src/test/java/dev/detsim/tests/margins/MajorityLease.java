package dev.detsim.tests.margins;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;

/** Three servers elect a leader with a lease of 300 ms, and calls time out after 150 ms. The bug: the leader counts its lease from the reply. */
final class MajorityLease {
    private static final long LEASE = MILLISECONDS.toNanos(300);
    private static final long SAFETY = MILLISECONDS.toNanos(30);
    private static final Duration TIMEOUT = Duration.ofMillis(150);

    private final Mailbox mailbox;
    private final LeasedStore store;
    /** A process may have promised its vote before it restarted. */
    private String promisedTo = "";
    private long promisedUntil = System.nanoTime() + LEASE;

    private record Vote() {
    }

    private MajorityLease(Mailbox mailbox, LeasedStore store) {
        this.mailbox = mailbox;
        this.store = store;
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var storage = new SharedStorage();
        List<Node> nodes = sim.nodes("n", 3);
        for (Node node : nodes) {
            var peers = nodes.stream().map(Node::name).filter(name -> !name.equals(node.name())).toList();
            node.main(() -> {
                var server = new MajorityLease(sim.network().mailbox(), new LeasedStore(storage));
                Programs.inBackground(server::vote);
                Programs.inBackground(() -> server.campaign(node.name(), peers, hasBug));
                server.store.serve(server.mailbox);
            }).start();
        }
        sim.faults(Faults.swarm(), nodes);
        LeasedStore.runClients(sim, nodes, TIMEOUT);
    }

    private synchronized boolean promise(String candidate) {
        boolean isFree = candidate.equals(promisedTo) || System.nanoTime() - promisedUntil > 0;
        if (isFree) {
            promisedTo = candidate;
            promisedUntil = System.nanoTime() + LEASE;
        }
        return isFree;
    }

    private void vote() throws InterruptedException {
        while (true) {
            var request = mailbox.receive(Vote.class);
            mailbox.answer(request, promise(request.from()));
        }
    }

    private void campaign(String self, List<String> peers, boolean hasBug) throws InterruptedException {
        while (true) {
            boolean isElected = false;
            for (String peer : peers) {
                long start = System.nanoTime();
                if (promise(self) && asks(peer)) {
                    store.holdUntil((hasBug ? System.nanoTime() : start) + LEASE - SAFETY);
                    isElected = true;
                }
            }
            Thread.sleep(isElected ? 50 : ThreadLocalRandom.current().nextInt(300, 700));
        }
    }

    private boolean asks(String peer) throws InterruptedException {
        try {
            return mailbox.ask(peer, new Vote(), Boolean.class, TIMEOUT);
        } catch (TimeoutException noAnswer) {
            return false;
        }
    }
}

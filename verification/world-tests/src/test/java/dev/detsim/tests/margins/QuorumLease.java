package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The leader of five servers renews a lease of 5 s by a broadcast each second. No server waits for another with a timeout. The bug: the leader
 * counts the lease from the vote that completes its majority.
 */
final class QuorumLease {
    private static final Duration LEASE = Duration.ofSeconds(5);
    private static final Duration SAFETY = Duration.ofMillis(500);

    private final Sim sim;
    private final Mailbox mailbox;
    private final Coordinator vote;
    private final LeasedStore store;

    private record Request(Duration sent) {
    }

    private record Granted(Duration sent) {
    }

    private QuorumLease(Sim sim, Coordinator vote, LeasedStore store) {
        this.sim = sim;
        this.vote = vote;
        this.store = store;
        mailbox = sim.network().mailbox();
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var storage = new SharedStorage();
        List<Node> nodes = sim.nodes("n", 5);
        for (Node node : nodes) {
            var vote = new Coordinator(LEASE);
            var peers = nodes.stream().map(Node::name).filter(name -> !name.equals(node.name())).toList();
            node.main(() -> {
                var server = new QuorumLease(sim, vote, new LeasedStore(storage));
                Programs.inBackground(() -> server.campaign(node.name(), peers));
                Programs.inBackground(() -> server.receive(hasBug));
                server.store.serve(server.mailbox);
            }).start();
        }
        sim.faults(Faults.swarm(), nodes);
        LeasedStore.runClients(sim, nodes, Duration.ofSeconds(1));
    }

    private synchronized boolean votesFor(String candidate) {
        return vote.grant(candidate, sim.now());
    }

    private void campaign(String self, List<String> peers) throws InterruptedException {
        while (true) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(100, 1000));
            for (Duration sent = sim.now(); votesFor(self); sent = sim.now()) {
                for (String peer : peers) {
                    mailbox.send(peer, new Request(sent));
                }
                Thread.sleep(1000);
                if (!store.isHeld()) {
                    // Its own vote and those that it has got become free for another candidate.
                    Thread.sleep(LEASE.plusMillis(ThreadLocalRandom.current().nextInt(2000)));
                }
            }
        }
    }

    private void receive(boolean hasBug) throws InterruptedException {
        var voters = new HashMap<Duration, Set<String>>();
        Programs.inBackground(() -> {
            while (true) {
                var request = mailbox.receive(Request.class);
                if (votesFor(request.from())) {
                    mailbox.send(request.from(), new Granted(request.message().sent));
                }
            }
        });
        while (true) {
            var granted = mailbox.receive(Granted.class);
            Duration sent = granted.message().sent;
            Set<String> ofRound = voters.computeIfAbsent(sent, _ -> new HashSet<>());
            if (ofRound.add(granted.from()) && ofRound.size() == 2) {
                Duration length = LEASE.minus(SAFETY);
                store.holdUntil(System.nanoTime() + (hasBug ? length : length.plus(sent).minus(sim.now())).toNanos());
            }
        }
    }
}

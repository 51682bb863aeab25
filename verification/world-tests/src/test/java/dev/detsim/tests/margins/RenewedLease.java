package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Two servers ask a coordinator every 2 s for a lease of 30 s, with a timeout of 10 s. They stop serving 2 s before it ends. The bug: they count
 * the lease from the reply.
 */
final class RenewedLease {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration SAFETY = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private RenewedLease() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var storage = new SharedStorage();
        var state = new Coordinator(LEASE);
        Node coordinator = sim.node("coordinator").main(() -> {
            Mailbox mailbox = sim.network().mailbox();
            while (true) {
                var request = mailbox.receive(String.class);
                mailbox.answer(request, state.grant(request.from(), sim.now()));
            }
        }).start();
        List<Node> servers = sim.nodes("n", 2);
        servers.forEach(node -> node.main(() -> {
            var store = new LeasedStore(storage);
            Programs.inBackground(() -> renew(sim.network().mailbox(), store, hasBug));
            store.serve(sim.network().mailbox());
        }).start());
        sim.faults(Faults.swarm(), List.of(servers.get(0), servers.get(1), coordinator));
        LeasedStore.runClients(sim, servers, Duration.ofSeconds(1));
    }

    private static void renew(Mailbox mailbox, LeasedStore store, boolean hasBug) throws InterruptedException {
        for (;; Thread.sleep(2000)) {
            long start = System.nanoTime();
            try {
                if (mailbox.ask("coordinator", "lease", Boolean.class, TIMEOUT)) {
                    store.holdUntil((hasBug ? System.nanoTime() : start) + LEASE.minus(SAFETY).toNanos());
                }
            } catch (TimeoutException noAnswer) {
                // The next round asks again.
            }
        }
    }
}

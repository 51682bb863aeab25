package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A backup takes over for good after 1.5 s without a heartbeat. The primary stops after 1.2 s without an acknowledgement. The bug: it counts from
 * the arrival of the acknowledgement, not from its heartbeat.
 */
final class PrimaryBackup {
    private static final Duration TAKEOVER = Duration.ofMillis(1500);
    private static final Duration LEASE = Duration.ofMillis(1200);

    private record Heartbeat(Duration sent) {
    }

    private PrimaryBackup() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var storage = new SharedStorage();
        var isPromoted = new AtomicBoolean();
        Node primary = sim.node("primary").main(() -> lead(sim, new LeasedStore(storage), hasBug)).start();
        Node backup = sim.node("backup").main(() -> {
            var store = new LeasedStore(storage);
            Programs.inBackground(() -> store.serve(sim.network().mailbox()));
            follow(sim.network().mailbox(), isPromoted);
            store.holdUntil(System.nanoTime() + Duration.ofDays(1).toNanos());
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        sim.faults(Faults.swarm(), List.of(primary, backup));
        LeasedStore.runClients(sim, List.of(primary, backup), Duration.ofMillis(700));
    }

    private static void lead(Sim sim, LeasedStore store, boolean hasBug) throws InterruptedException {
        Mailbox mailbox = sim.network().mailbox();
        Programs.inBackground(() -> store.serve(mailbox));
        Programs.inBackground(() -> {
            for (;; Thread.sleep(200)) {
                mailbox.send("backup", new Heartbeat(sim.now()));
            }
        });
        while (true) {
            Duration sent = mailbox.receive(Heartbeat.class).message().sent;
            store.holdUntil(System.nanoTime() + (hasBug ? LEASE : LEASE.plus(sent).minus(sim.now())).toNanos());
        }
    }

    private static void follow(Mailbox mailbox, AtomicBoolean isPromoted) throws InterruptedException {
        while (!isPromoted.get()) {
            try {
                mailbox.send("primary", mailbox.receive(Heartbeat.class, TAKEOVER).message());
            } catch (TimeoutException silence) {
                isPromoted.set(true);
            }
        }
    }
}

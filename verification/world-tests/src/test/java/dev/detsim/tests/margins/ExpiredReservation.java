package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workload.UniqueIdWorkload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Two front ends reserve the next ticket number at a store, and confirm it. They give up after 150 ms, and the store frees a reservation
 * after 140 ms. The bug: the store acknowledges a confirmation that comes after the reservation has gone to the other front end.
 */
final class ExpiredReservation {
    private static final Duration TIMEOUT = Duration.ofMillis(150);
    private static final long RESERVED = Duration.ofMillis(140).toNanos();
    private static final long NONE = -1;

    private record Reserve() {
    }

    private record Confirm(long ticket) {
    }

    private ExpiredReservation() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var next = new AtomicLong();
        List<Node> fronts = sim.nodes("front", 2);
        fronts.forEach(node -> node.main(() -> sell(sim.network().mailbox())).start());
        Node store = sim.node("store").main(() -> store(sim.network().mailbox(), next, hasBug)).start();
        sim.faults(Faults.swarm(), List.of(fronts.get(0), fronts.get(1), store));
        Mailbox mailbox = sim.network().mailbox();
        new UniqueIdWorkload(index -> () -> {
            long ticket = mailbox.ask(fronts.get(index % 2).name(), "sell", Long.class, Duration.ofSeconds(1));
            if (ticket == NONE) {
                throw new IllegalStateException("no ticket");
            }
            return ticket;
        }).run(sim);
    }

    private static void store(Mailbox mailbox, AtomicLong next, boolean hasBug) throws InterruptedException {
        long reservedUntil = System.nanoTime() + RESERVED;
        while (true) {
            var request = mailbox.receive(Record.class);
            if (request.message() instanceof Confirm(long ticket)) {
                boolean isFirst = next.compareAndSet(ticket, ticket + 1);
                reservedUntil = isFirst ? System.nanoTime() : reservedUntil;
                // The bug takes a second confirmation of the latest ticket for a copy of the first.
                mailbox.answer(request, isFirst || (hasBug && next.get() == ticket + 1) ? ticket : NONE);
            } else if (System.nanoTime() - reservedUntil >= 0) {
                reservedUntil = System.nanoTime() + RESERVED;
                mailbox.answer(request, next.get());
            } else {
                mailbox.answer(request, NONE);
            }
        }
    }

    private static void sell(Mailbox mailbox) throws InterruptedException {
        while (true) {
            var order = mailbox.receive(String.class);
            try {
                long ticket = mailbox.ask("store", new Reserve(), Long.class, TIMEOUT);
                mailbox.answer(order,
                        ticket == NONE ? NONE : mailbox.ask("store", new Confirm(ticket), Long.class, TIMEOUT));
            } catch (TimeoutException noAnswer) {
                mailbox.answer(order, NONE);
            }
        }
    }
}

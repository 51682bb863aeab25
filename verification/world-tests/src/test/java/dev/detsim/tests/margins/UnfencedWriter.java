package dev.detsim.tests.margins;

import static java.util.Objects.requireNonNull;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workload.SetWorkload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The worker that holds a lease of 30 s reads a list from a store, checks its lease, and writes the list back with one more element. The bug: the
 * store checks the version only between writes of the same worker, and otherwise relies on the lease.
 */
final class UnfencedWriter {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration SAFETY = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** The store's disk. A write names the version that it has read, so that the store can drop it if it was overtaken. */
    private record Stored(List<Long> elements, String writer, long version) {
    }

    private record Load() {
    }

    private record Loaded(boolean hasLease, List<Long> elements, long version) {
    }

    private record Save(List<Long> elements, long version) {
    }

    private record Read() {
    }

    private UnfencedWriter() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        var disk = new AtomicReference<>(new Stored(List.of(), "", 0));
        var lease = new Coordinator(LEASE);
        Node store = sim.node("store").main(() -> store(sim, disk, lease, hasBug)).start();
        List<Node> workers = sim.nodes("worker", 2);
        workers.forEach(node -> node.main(() -> work(sim.network().mailbox())).start());
        sim.faults(Faults.swarm(), List.of(workers.get(0), workers.get(1), store));
        Mailbox mailbox = sim.network().mailbox();
        new SetWorkload(index -> new SetWorkload.Client() {
            @Override
            public void add(long element) throws Exception {
                for (int worker = index; worker < index + 2; worker++) {
                    if (mailbox.ask(workers.get(worker % 2).name(), element, Boolean.class, TIMEOUT)) {
                        return;
                    }
                }
                throw new IllegalStateException("no worker holds the lease");
            }

            @Override
            public List<Long> read() throws Exception {
                return mailbox.ask("store", new Read(), Stored.class, TIMEOUT).elements;
            }
        }).run(sim);
    }

    private static void store(Sim sim, AtomicReference<Stored> disk, Coordinator lease, boolean hasBug)
            throws InterruptedException {
        Mailbox mailbox = sim.network().mailbox();
        while (true) {
            var request = mailbox.receive(Record.class);
            Stored stored = requireNonNull(disk.get());
            if (request.message() instanceof Save(List<Long> elements, long version)) {
                boolean isAccepted = version == stored.version || (hasBug && !request.from().equals(stored.writer));
                if (isAccepted) {
                    disk.set(new Stored(elements, request.from(), stored.version + 1));
                }
                mailbox.answer(request, isAccepted);
            } else if (request.message() instanceof Load) {
                mailbox.answer(request,
                        new Loaded(lease.grant(request.from(), sim.now()), stored.elements, stored.version));
            } else {
                mailbox.answer(request, stored);
            }
        }
    }

    private static void work(Mailbox mailbox) throws InterruptedException {
        while (true) {
            var order = mailbox.receive(Long.class);
            long safeUntil = System.nanoTime() + LEASE.minus(SAFETY).toNanos();
            try {
                var loaded = mailbox.ask("store", new Load(), Loaded.class, TIMEOUT);
                var elements = Stream.concat(loaded.elements.stream(), Stream.of(order.message())).distinct().toList();
                mailbox.answer(order, loaded.hasLease && System.nanoTime() - safeUntil < 0
                        && mailbox.ask("store", new Save(elements, loaded.version), Boolean.class, TIMEOUT));
            } catch (TimeoutException noAnswer) {
                // The client times out too.
            }
        }
    }
}

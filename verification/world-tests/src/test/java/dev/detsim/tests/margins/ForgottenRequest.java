package dev.detsim.tests.margins;

import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.workload.CounterWorkload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

/**
 * A gateway repeats an add every 5 s, for at most 25 s. The store recognizes a repeated add. The bug: it does so only for 30 s, which leaves the
 * last copy 5 s to arrive.
 */
final class ForgottenRequest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRIES = Duration.ofSeconds(25);
    private static final Duration MEMORY = Duration.ofSeconds(30);

    private record Add(long id, long delta) {
    }

    private record Applied(Add add, Duration at) {
    }

    private ForgottenRequest() {
    }

    static void run(Sim sim, boolean hasBug) throws Exception {
        List<Applied> disk = new CopyOnWriteArrayList<>();
        Node store = sim.node("store").main(() -> store(sim, disk, hasBug)).start();
        Node gateway = sim.node("gateway").main(() -> {
            Mailbox mailbox = sim.network().mailbox();
            while (true) {
                var order = mailbox.receive(Long.class);
                Programs.inBackground(() -> forward(mailbox, order));
            }
        }).start();
        sim.faults(Faults.swarm(), List.of(gateway, store));
        Mailbox mailbox = sim.network().mailbox();
        new CounterWorkload(_ -> new CounterWorkload.Client() {
            @Override
            public void add(long delta) throws Exception {
                mailbox.ask("gateway", delta, Boolean.class, Duration.ofSeconds(2));
            }

            @Override
            public long read() throws Exception {
                return mailbox.ask("store", "read", Long.class, Duration.ofSeconds(2));
            }
        }).run(sim);
    }

    private static void forward(Mailbox mailbox, Mailbox.Letter<Long> order) throws InterruptedException {
        long end = System.nanoTime() + RETRIES.toNanos();
        while (System.nanoTime() - end < 0) {
            try {
                mailbox.answer(order,
                        mailbox.ask("store", new Add(order.number(), order.message()), Boolean.class, TIMEOUT));
                return;
            } catch (TimeoutException noAnswer) {
                // The gateway sends the add again.
            }
        }
    }

    private static void store(Sim sim, List<Applied> disk, boolean hasBug) throws InterruptedException {
        Mailbox mailbox = sim.network().mailbox();
        while (true) {
            var request = mailbox.receive(Object.class);
            if (request.message() instanceof Add add) {
                Duration oldest = sim.now().minus(MEMORY);
                if (disk.stream().noneMatch(old -> old.add.equals(add) && (!hasBug || old.at.compareTo(oldest) > 0))) {
                    disk.add(new Applied(add, sim.now()));
                }
                mailbox.answer(request, true);
            } else {
                mailbox.answer(request, disk.stream().mapToLong(applied -> applied.add.delta).sum());
            }
        }
    }
}

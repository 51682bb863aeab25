package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.Node;
import dev.detsim.junit.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Race conditions in runs of at most a few hundred steps. Saved plans depend on this code; see {@link Workers}. */
final class ShortRaces {
    private final AtomicInteger balance = new AtomicInteger(100);
    private final Map<String, Integer> sessions = new ConcurrentHashMap<>();
    private final Set<String> audit = Collections.newSetFromMap(new ConcurrentHashMap<>());
    private final AtomicInteger created = new AtomicInteger();
    private final AtomicInteger references = new AtomicInteger(1);
    private final AtomicInteger freed = new AtomicInteger();
    private volatile int low;
    private volatile int high;
    private int tickets;
    private boolean isInitialized;

    @Simulation(seeds = 2_000)
    void withdrawsOnce() throws InterruptedException {
        Workers.run(() -> withdraw("alice"), () -> withdraw("bob"));
        check(balance.get() >= 0, "the account is overdrawn");
    }

    private void withdraw(String customer) {
        audit.add(customer + System.getProperty("branch", ""));
        if (balance.get() >= 100) {
            balance.addAndGet(-100);
        }
    }

    @Simulation(seeds = 2_000)
    void createsEachSessionOnce() throws Exception {
        List<Future<?>> logins = new ArrayList<>();
        try (var pool = Executors.newFixedThreadPool(3)) {
            for (int i = 0; i < 12; i++) {
                String user = "user" + i / 2;
                logins.add(pool.submit(() -> logIn(user)));
            }
        }
        for (Future<?> login : logins) {
            login.get();
        }
        check(created.get() == sessions.size(), "a session was created twice");
    }

    private void logIn(String user) {
        if (!sessions.containsKey(user)) {
            sessions.put(user, created.incrementAndGet());
        }
    }

    /** The threads are usually milliseconds apart, so few seeds fail. */
    @Simulation(seeds = 2_000)
    void freesOnce() throws InterruptedException {
        Workers.run(() -> {
            Thread.sleep(ThreadLocalRandom.current().nextInt(20));
            release();
        }, () -> {
            Thread.sleep(ThreadLocalRandom.current().nextInt(20));
            if (retain()) {
                release();
            }
        });
        check(freed.get() == 1, "the buffer was freed twice");
    }

    private boolean retain() {
        return references.get() > 0 && references.incrementAndGet() > 0;
    }

    private void release() {
        if (references.decrementAndGet() == 0) {
            freed.incrementAndGet();
        }
    }

    /** Fails only if the reader and the writer alternate four times. */
    @Simulation(seeds = 2_000)
    void readsAConsistentRange() throws InterruptedException {
        var isTorn = new AtomicBoolean();
        Workers.run(this::moveRange, () -> isTorn.set(seesEveryStep()));
        check(!isTorn.get(), "the reader saw every intermediate range");
    }

    private void moveRange() {
        low = 1;
        high = 1;
        low = 2;
        high = 2;
    }

    private boolean seesEveryStep() {
        return low == 1 && high == 0 && low == 2 && high == 1;
    }

    @Simulation(seeds = 2_000)
    void countsPlainTickets() throws InterruptedException {
        Node.Main seller = () -> {
            for (int i = 0; i < 5; i++) {
                sell();
            }
        };
        Workers.run(seller, seller);
        check(tickets == 10, "a ticket was not counted");
    }

    private void sell() {
        tickets++;
    }

    @Simulation(seeds = 2_000)
    void initializesOnce() throws InterruptedException {
        Workers.run(this::initialize, this::initialize, this::initialize);
        check(created.get() == 1, "the service was initialized twice");
    }

    private void initialize() {
        if (!isInitialized) {
            isInitialized = true;
            created.incrementAndGet();
        }
    }

    @Simulation(seeds = 2_000)
    void keepsEveryListener() throws InterruptedException {
        List<String> listeners = new ArrayList<>();
        Workers.run(() -> listeners.add("metrics"), () -> listeners.add("audit"));
        check(listeners.size() == 2 && !listeners.contains(null), "a listener was lost");
    }
}

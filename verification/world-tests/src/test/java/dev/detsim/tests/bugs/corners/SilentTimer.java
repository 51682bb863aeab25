package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A periodic task throws once, since a peer has gone between two looks at it, and is never run again. */
final class SilentTimer {
    private static final int PERIOD = 1;
    private final Map<String, Integer> peers = new ConcurrentHashMap<>();
    private final AtomicInteger beats = new AtomicInteger();

    static void wrong() throws Exception {
        var heart = new SilentTimer();
        heart.run(() -> {
            if (heart.peers.containsKey("peer")) {
                heart.beats.addAndGet(heart.peers.get("peer"));
            }
        });
    }

    static void right() throws Exception {
        var heart = new SilentTimer();
        heart.run(() -> heart.beats.addAndGet(heart.peers.getOrDefault("peer", 0)));
    }

    private void run(Runnable beat) throws InterruptedException {
        try (ScheduledExecutorService timer = Executors.newScheduledThreadPool(1)) {
            timer.scheduleAtFixedRate(beat, 0, PERIOD, TimeUnit.MILLISECONDS);
            for (int i = 0; i < 50; i++) {
                peers.put("peer", 1);
                Thread.sleep(PERIOD);
                peers.remove("peer");
            }
            peers.put("peer", 1);
            int before = beats.get();
            Thread.sleep(1000 * PERIOD);
            Crew.check(beats.get() > before, "the heart has stopped");
        }
    }
}

package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Lets two requests through in each window of time. Two that open a new window may both set its counter to zero. */
class RateLimiter implements Service {
    private static final int LIMIT = 2;
    private static final int WINDOW_MILLIS = 20;
    private final AtomicInteger admitted = new AtomicInteger();
    private volatile long window;

    @Override
    public String answer(String request) {
        long now = System.currentTimeMillis() / WINDOW_MILLIS;
        if (now != window) {
            window = now;
            admitted.set(0);
        }
        return admitted.incrementAndGet() <= LIMIT ? "window " + now : "later";
    }

    /** One request after the other. */
    static final class Right extends RateLimiter {
        @Override
        public synchronized String answer(String request) {
            return super.answer(request);
        }
    }

    static void use(Client server) throws Exception {
        Map<String, Integer> answers = new ConcurrentHashMap<>();
        Crew.run(4, () -> {
            for (int i = 0; i < 5; i++) {
                answers.merge(server.ask("may I?"), 1, Integer::sum);
                Thread.sleep(WINDOW_MILLIS);
            }
        });
        answers.remove("later");
        Crew.check(answers.values().stream().allMatch(n -> n <= LIMIT), "too many requests: " + answers);
    }
}

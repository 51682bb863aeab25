package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.TimeUnit;

/**
 * A lock with a time-out, for those who want to write: its owner looks whether it still has the lock, then writes. If it is held up
 * in between, it writes over what its successor has written.
 */
class LeaderLock implements Service {
    private static final long TIMEOUT = TimeUnit.MILLISECONDS.toNanos(20);
    private int term;
    private long until = System.nanoTime();
    private int written;
    private boolean overwritten;

    @Override
    public synchronized String answer(String request) {
        return switch (request) {
            case "lock" -> lock();
            case "overwritten" -> "" + overwritten;
            default -> write(Integer.parseInt(request));
        };
    }

    private String lock() {
        if (System.nanoTime() - until < 0) {
            return "0";
        }
        until = System.nanoTime() + TIMEOUT;
        return "" + ++term;
    }

    private String write(int writer) {
        if (accepts(writer, written)) {
            overwritten |= writer < written;
            written = writer;
        }
        return "thanks";
    }

    boolean accepts(int writer, int last) {
        return true;
    }

    /** Refuses what comes from earlier terms. */
    static final class Right extends LeaderLock {
        @Override
        boolean accepts(int writer, int last) {
            return writer >= last;
        }
    }

    static void use(Client server) throws Exception {
        for (int i = 0; i < 8; i++) {
            Crew.run(2, () -> lead(server));
        }
        Crew.check(server.ask("overwritten").equals("false"), "an old leader has written over a new one");
    }

    private static void lead(Client server) throws Exception {
        String term = "0";
        long asked = 0;
        while (term.equals("0")) {
            Thread.sleep(1);
            asked = System.nanoTime();
            term = server.ask("lock");
        }
        while (System.nanoTime() - asked < TIMEOUT - TimeUnit.MILLISECONDS.toNanos(5)) {
            server.ask(term);
        }
    }
}

package dev.detsim.tests.peek;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** A server with static state. It is a top-level class, because all nodes share the static fields of a test's nested classes. */
final class Leader {
    static final Logger LOG = Logger.getLogger("leader");
    static final int LIMIT = Integer.getInteger("limit", 3);
    static final List<String> NAME = List.of(System.getProperty("name", "none"));
    static final Map<String, Integer> DEFAULTS = new HashMap<>(Map.of("quorum", 2));
    static final AtomicInteger VOTES = new AtomicInteger();
    static final Map<String, String> SESSIONS = new ConcurrentHashMap<>();
    static final int[] MATCHED = new int[3];
    static final Leader INSTANCE = new Leader();
    static int term;
    static int inFlight;
    static String role = "follower";
    static @Nullable Leader current;

    final List<String> entries = new ArrayList<>();
    private int writes;

    static int term() {
        return term;
    }

    static boolean isValid(int term) {
        return term >= 0;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    synchronized void write() throws InterruptedException {
        Thread.sleep(5);
        writes++;
    }

    synchronized int writes() {
        return writes;
    }
}

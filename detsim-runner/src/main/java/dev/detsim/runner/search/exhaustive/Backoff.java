package dev.detsim.runner.search.exhaustive;

import java.util.HashMap;
import java.util.Map;

/** The relatives of failing cases, which sit out some cases of the search. The wait grows with each failure, but always ends, because they may hold another bug. */
final class Backoff {
    /** The number of cases for which relatives wait after their first failure. Each further failure adds as many; faster growth hides bugs with the same trigger. */
    static final int FIRST_WAIT = 24;

    private final Map<String, Wait> waits = new HashMap<>(); // never iterated
    private long cases;

    private record Wait(long length, long end) {
    }

    /** Counts a case of the search. */
    void advance() {
        cases++;
    }

    /** Notes a failure. One during a wait adds nothing, because its case was chosen too early to know. */
    void postpone(String relatives) {
        if (!isWaiting(relatives)) {
            Wait before = waits.get(relatives);
            long length = FIRST_WAIT + (before == null ? 0 : before.length);
            waits.put(relatives, new Wait(length, cases + length));
        }
    }

    boolean isWaiting(String relatives) {
        Wait wait = waits.get(relatives);
        return wait != null && cases < wait.end;
    }
}

package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Expects a time that was read a moment ago to be that of now. */
final class TwoClockReads {
    /** What a mock remembers. */
    private final List<String> calls = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, Long> modified = new ConcurrentHashMap<>();

    static void flaky() {
        var files = new TwoClockReads();
        files.touch("file", Instant.now());
        assertEquals(files.lastModified("file"), Instant.now().toEpochMilli());
    }

    static void steady() {
        var files = new TwoClockReads();
        var now = Instant.now();
        files.touch("file", now);
        assertEquals(files.lastModified("file"), now.toEpochMilli());
    }

    private void touch(String file, Instant when) {
        calls.add("touch " + file);
        modified.put(file, when.toEpochMilli());
    }

    private long lastModified(String file) {
        calls.add("lastModified " + file);
        return modified.getOrDefault(file, 0L);
    }
}

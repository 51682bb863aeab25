package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The last user of a file closes it, while another has found it still open. */
final class LastUser {
    private static final String FILE = "log";
    private final ConcurrentMap<String, AtomicInteger> users = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger();

    static void wrong() throws Exception {
        var files = new LastUser();
        Crew.run(files::useCounted, files::useCounted);
    }

    static void right() throws Exception {
        var files = new LastUser();
        Crew.run(files::use, files::use);
    }

    private void useCounted() {
        AtomicInteger count = users.computeIfAbsent(FILE, _ -> opened());
        count.incrementAndGet();
        write();
        if (count.decrementAndGet() == 0) {
            users.remove(FILE);
            open.decrementAndGet();
        }
    }

    private void use() {
        users.compute(FILE, (_, count) -> {
            AtomicInteger users = count == null ? opened() : count;
            users.incrementAndGet();
            return users;
        });
        write();
        users.computeIfPresent(FILE, (_, count) -> {
            if (count.decrementAndGet() > 0) {
                return count;
            }
            open.decrementAndGet();
            return null;
        });
    }

    private AtomicInteger opened() {
        open.incrementAndGet();
        return new AtomicInteger();
    }

    private void write() {
        Crew.check(open.get() > 0, "written to a closed file");
    }
}

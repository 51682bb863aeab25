package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A name is looked up in a concurrent map, then put into it: two users get the same one. */
final class CheckThenAct {
    private final Map<String, String> names = new ConcurrentHashMap<>();
    private final AtomicInteger owners = new AtomicInteger();

    static void wrong() throws Exception {
        var register = new CheckThenAct();
        Crew.run(() -> register.take("Ann"), () -> register.take("Bob"));
        Crew.check(register.owners.get() == 1, "the name has two owners");
    }

    static void right() throws Exception {
        var register = new CheckThenAct();
        Crew.run(() -> register.takeAtOnce("Ann"), () -> register.takeAtOnce("Bob"));
        Crew.check(register.owners.get() == 1, "the name has two owners");
    }

    private void take(String user) {
        if (!names.containsKey("admin")) {
            names.put("admin", user);
            owners.incrementAndGet();
        }
    }

    private void takeAtOnce(String user) {
        if (names.putIfAbsent("admin", user) == null) {
            owners.incrementAndGet();
        }
    }
}

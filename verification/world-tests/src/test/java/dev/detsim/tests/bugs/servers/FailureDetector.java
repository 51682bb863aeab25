package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Takes a member that has been silent for too long for dead. If it was only held up, it is never taken in again. */
class FailureDetector implements Service {
    private static final long SILENCE = TimeUnit.MILLISECONDS.toNanos(35);
    final Map<String, Long> members = new ConcurrentHashMap<>();

    @Override
    public String answer(String request) {
        if (request.startsWith("join ")) {
            members.put(request.substring(5), System.nanoTime());
        } else {
            heartbeat(request);
        }
        return members.keySet().toString();
    }

    void heartbeat(String member) {
        members.computeIfPresent(member, (_, _) -> System.nanoTime());
    }

    @Override
    public void tick() {
        members.values().removeIf(last -> System.nanoTime() - last > SILENCE);
    }

    /** Takes in again who was only thought dead. */
    static final class Right extends FailureDetector {
        @Override
        void heartbeat(String member) {
            members.put(member, System.nanoTime());
        }
    }

    /** One heartbeat a tick. Who has just sent one may be thought dead if it was held up, but not for ever. */
    static void use(Client server) throws Exception {
        server.ask("join a");
        for (int i = 0; i < 10; i++) {
            Thread.sleep(10);
            server.ask("a");
        }
        String members = "";
        for (int i = 0; i < 10 && !members.equals("[a]"); i++) {
            members = server.ask("a");
        }
        Crew.check(members.equals("[a]"), "a lives, but the members are " + members);
    }
}

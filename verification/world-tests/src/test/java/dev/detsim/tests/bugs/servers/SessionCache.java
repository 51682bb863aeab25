package dev.detsim.tests.bugs.servers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.detsim.tests.bugs.Crew;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Forgets sessions that nobody uses, and keeps a journal of that. One that is used while the line is written is forgotten, too. */
class SessionCache implements Service {
    private static final long IDLE = TimeUnit.MILLISECONDS.toNanos(30);
    final Map<String, Long> used = new ConcurrentHashMap<>();
    private final Path journal;

    SessionCache(Path directory) {
        journal = directory.resolve("journal");
    }

    @Override
    public String answer(String request) {
        long now = System.nanoTime();
        if (request.equals("login")) {
            String session = "session " + now;
            used.put(session, now);
            return session;
        }
        return used.replace(request, now) == null ? "expired" : "welcome";
    }

    @Override
    public void tick() throws IOException {
        for (Map.Entry<String, Long> session : used.entrySet()) {
            if (System.nanoTime() - session.getValue() > IDLE) {
                Files.writeString(journal, "idle: " + session.getKey() + "\n", CREATE, APPEND);
                forget(session.getKey(), session.getValue());
            }
        }
    }

    void forget(String session, Long last) {
        used.remove(session);
    }

    /** Forgets a session only if it has not been used since. */
    static final class Right extends SessionCache {
        Right(Path directory) {
            super(directory);
        }

        @Override
        void forget(String session, Long last) {
            used.remove(session, last);
        }
    }

    /** Comes back when the session is about to be forgotten. Who was welcome a moment ago still is. */
    static void use(Client server) throws Exception {
        Crew.run(4, () -> {
            for (int i = 0; i < 10; i++) {
                comeBack(server, server.ask("login"));
            }
        });
    }

    private static void comeBack(Client server, String session) throws Exception {
        Thread.sleep(TimeUnit.NANOSECONDS.toMillis(IDLE));
        long before = System.nanoTime();
        if (server.ask(session).equals("welcome")) {
            String answer = server.ask(session);
            Crew.check(answer.equals("welcome") || System.nanoTime() - before > IDLE, "a used session is forgotten");
        }
    }
}

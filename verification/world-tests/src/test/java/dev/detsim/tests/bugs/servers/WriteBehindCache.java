package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps values in memory and writes those that have changed to files now and then. What changes meanwhile is taken for written. */
class WriteBehindCache implements Service {
    final Set<String> changed = ConcurrentHashMap.newKeySet();
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final Path directory;

    WriteBehindCache(Path directory) {
        this.directory = directory;
    }

    /** A new value for the key, or what its file says after all has been written. */
    @Override
    public String answer(String request) throws IOException {
        if (request.equals("stored")) {
            tick();
            return Files.readString(directory.resolve("key"));
        }
        values.put("key", request);
        changed.add("key");
        return "thanks";
    }

    @Override
    public synchronized void tick() throws IOException {
        for (String key : changed) {
            write(key);
        }
        changed.clear();
    }

    void write(String key) throws IOException {
        Files.writeString(directory.resolve(key), values.get(key));
    }

    /** A key is unchanged from before its value is read. */
    static final class Right extends WriteBehindCache {
        Right(Path directory) {
            super(directory);
        }

        @Override
        public synchronized void tick() throws IOException {
            for (String key : changed) {
                changed.remove(key);
                write(key);
            }
        }
    }

    static void use(Client server) throws Exception {
        for (int i = 1; i <= 40; i++) {
            server.ask("" + i);
            if (i % 8 == 0) {
                String stored = server.ask("stored");
                Crew.check(stored.equals("" + i), "the last value is " + i + ", the file says " + stored);
            }
        }
    }
}

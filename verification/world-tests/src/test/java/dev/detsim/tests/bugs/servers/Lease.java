package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Gives a lease to who asks first, and writes it down. Two who ask at once may both find it free. */
class Lease implements Service {
    private final Map<String, String> owners = new ConcurrentHashMap<>();
    private final Path directory;

    Lease(Path directory) {
        this.directory = directory;
    }

    @Override
    public String answer(String owner) throws IOException {
        if (owners.containsKey("lease")) {
            return "taken";
        }
        Files.writeString(directory.resolve("lease"), owner);
        owners.put("lease", owner);
        return "yours";
    }

    /** One request after the other. */
    static final class Right extends Lease {
        Right(Path directory) {
            super(directory);
        }

        @Override
        public synchronized String answer(String owner) throws IOException {
            return super.answer(owner);
        }
    }

    static void use(Client server) throws Exception {
        var owners = new AtomicInteger();
        Crew.run(2, () -> owners.addAndGet(server.ask("me").equals("yours") ? 1 : 0));
        Crew.check(owners.get() == 1, "the lease has " + owners + " owners");
    }
}

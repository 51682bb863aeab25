package dev.detsim.tests.margins;

import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.tests.margins.SharedStorage.Contents;
import dev.detsim.workload.KeyValueWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A key-value server that answers reads from its memory while it holds a lease. It is correct if no two leases overlap. */
final class LeasedStore {
    private final SharedStorage storage;
    private volatile Lease lease = new Lease(0, System.nanoTime());
    private Contents cached = new Contents(0, Map.of());
    private long cachedTerm = -1;

    /** A lease gets a new term after each gap. */
    private record Lease(long term, long end) {
    }

    private record Request(String key, @Nullable String value) {
    }

    private record Response(boolean isAccepted, Optional<String> value) {
    }

    LeasedStore(SharedStorage storage) {
        this.storage = storage;
    }

    /** Extends the lease to a value of {@link System#nanoTime}. */
    void holdUntil(long end) {
        lease = new Lease(lease.term + (isHeld() ? 0 : 1), end);
    }

    boolean isHeld() {
        return System.nanoTime() - lease.end < 0;
    }

    void serve(Mailbox mailbox) throws InterruptedException {
        while (true) {
            var letter = mailbox.receive(Request.class);
            if (storage.isNew(letter.number())) {
                mailbox.answer(letter, answer(letter.message()));
            }
        }
    }

    private Response answer(Request request) {
        long term = lease.term;
        if (isHeld() && cachedTerm != term) {
            cached = storage.open();
            cachedTerm = term;
        }
        Lease current = lease;
        if (System.nanoTime() - current.end >= 0 || current.term != cachedTerm) {
            return new Response(false, Optional.empty());
        }
        if (request.value == null) {
            return new Response(true, Optional.ofNullable(cached.data().get(request.key)));
        }
        var next = cached.with(request.key, request.value);
        boolean isWritten = storage.replace(cached, next);
        cached = isWritten ? next : cached;
        cachedTerm = isWritten ? cachedTerm : -1;
        return new Response(isWritten, Optional.empty());
    }

    /** Runs clients that stay with one server until it refuses a request or does not answer. */
    static void runClients(Sim sim, List<Node> servers, Duration timeout) throws Exception {
        Mailbox mailbox = sim.network().mailbox();
        new KeyValueWorkload(index -> new KeyValueWorkload.Client() {
            private int server = index;

            @Override
            public @Nullable String get(String key) throws Exception {
                return call(new Request(key, null)).orElse(null);
            }

            @Override
            public void put(String key, String value) throws Exception {
                call(new Request(key, value));
            }

            private Optional<String> call(Request request) throws Exception {
                for (int tries = 0; tries < servers.size(); tries++, server++) {
                    var response =
                            mailbox.ask(servers.get(server % servers.size()).name(), request, Response.class, timeout);
                    if (response.isAccepted) {
                        return response.value;
                    }
                }
                throw new IllegalStateException("no server holds the lease");
            }
        }).run(sim);
    }
}

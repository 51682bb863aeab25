package dev.detsim.workload;

import dev.detsim.core.access.WorldAccess;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** The {@link Reader}s of a run, one beside each client. */
final class Readers<C extends WorkloadClient, I, O> {
    /** While all nodes can reach each other, one write in so many is read back. Reading all of them adds 30% to the steps of the Raft sample. */
    private static final int WRITES_PER_READ = 8;

    private final WorkloadRun<C, I, O> run;
    private final Map<Client<C, I, O>, Reader<C, I, O>> byClient = new LinkedHashMap<>();

    Readers(WorkloadRun<C, I, O> run) {
        this.run = run;
    }

    /** Has the reader of another server read what a client has just written. The other servers take turns. Shrinking can remove the read. */
    void readBack(Client<C, I, O> writer, Turn turn, Task<C, I, O> read) throws Exception {
        if (turn.random().nextInt(WRITES_PER_READ) > 0 && !WorldAccess.of(run.sim).areNodesApart()) {
            return;
        }
        // The choice is among all planned clients, so that it stays the same when shrinking removes one.
        int[] others = IntStream.range(0, run.workload.options.clients)
                .filter(index -> !run.servers.areSame(index, writer.index)).toArray();
        var reader = run.clients.stream()
                .filter(client -> others.length > 0 && client.index == others[turn.round() % others.length]).findFirst()
                .map(client -> byClient.computeIfAbsent(client, absent -> new Reader<>(client, run)))
                .filter(Reader::isAvailable);
        if (reader.isPresent()) {
            String name = writer.nameInPlans() + "/" + (turn.round() + 1) + " read-back";
            run.sim.operation(name, () -> reader.get().offer(name, read));
        }
    }

    /** Waits until all readers have finished, and have closed their connections. */
    void close() throws InterruptedException {
        byClient.values().forEach(Reader::stop);
        for (var reader : byClient.values()) {
            reader.awaitEnd();
        }
        byClient.clear();
        run.assertions.throwFirst();
    }
}

package dev.detsim.workload;

import dev.detsim.Node;
import dev.detsim.check.Anomaly;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The server of each client of a workload. It names the servers that do not answer, or that lack data. */
final class Servers<I, O> {
    private final Workload<?, I, O> workload;
    private final Supplier<List<Operation<I, O>>> operations;
    /** The names of the servers, by the names of the clients and their readers; empty if the test has not named any. */
    private final Map<String, String> byClient = new LinkedHashMap<>();

    Servers(Workload<?, I, O> workload, Supplier<List<Operation<I, O>>> operations) {
        this.workload = workload;
        this.operations = operations;
        var options = workload.options;
        if (!options.servers.isEmpty() && workload.isLocal()) {
            throw new IllegalStateException(
                    "an ObjectWorkload has the servers " + options.servers + ": expected none. Remove servers(...)");
        } else if (options.clients < options.servers.size()) {
            throw new IllegalStateException(
                    "the workload has [" + options.clients + "] clients for the servers " + options.servers
                            + ": expected a client for each server. Add clients, or name fewer servers");
        } else if (options.breaksMinority
                && options.servers.stream().distinct().count() < MinorityFailure.FEWEST_SERVERS) {
            throw new IllegalStateException(
                    "withMinorityFailure() has the servers " + options.servers + ": expected at least "
                            + MinorityFailure.FEWEST_SERVERS + ". Name them with servers(...)");
        }
    }

    /** Returns the server of a client. The test must have named the servers. */
    Node of(Client<?, I, O> client) {
        return workload.options.servers.get(client.index % workload.options.servers.size());
    }

    /** Returns whether the clients with these indexes are known to use the same server. */
    boolean areSame(int one, int other) {
        var servers = workload.options.servers;
        return one == other
                || (!servers.isEmpty()
                        && servers.get(one % servers.size()).equals(servers.get(other % servers.size())));
    }

    void add(Client<?, I, O> client) {
        if (!workload.options.servers.isEmpty()) {
            byClient.put(client.name, of(client).name());
            byClient.put(Reader.name(client.index), of(client).name());
        }
    }

    /** Returns the servers of some clients. */
    List<String> of(Collection<String> clients) {
        return byClient.entrySet().stream().filter(client -> clients.contains(client.getKey())).map(Map.Entry::getValue)
                .distinct().toList();
    }

    /** Returns whether these are some of the servers, but not all of them. */
    boolean areSome(List<String> servers) {
        return !servers.isEmpty() && !servers.containsAll(byClient.values());
    }

    /** Returns a number that later operations reach, and earlier ones do not. */
    int mark() {
        return 1 + operations.get().stream()
                .mapToInt(operation -> operation.outcome() instanceof Outcome.Returned<O> returned ? returned.event()
                        : operation.invoked())
                .max().orElse(-1);
    }

    /** Returns the servers whose answers since a {@link #mark} lack one of the successful writes that a filter accepts. */
    List<String> lagging(int readsFrom, Predicate<Operation<I, O>> isRequired) {
        var all = operations.get();
        var writes = all.stream().filter(
                write -> write.outcome() instanceof Outcome.Returned<O> returned && returned.event() < readsFrom)
                .filter(isRequired).toList();
        return of(all.stream().filter(
                read -> read.invoked() >= readsFrom && writes.stream().anyMatch(workload.missingFrom(read)))
                .map(Operation::client).collect(Collectors.toSet()));
    }

    /** Returns the servers whose final reads since a {@link #mark} differ from those of the others. */
    List<String> dissenting(int readsFrom) {
        var all = operations.get();
        return of(workload.dissenters(all, all.stream().filter(read -> read.invoked() >= readsFrom).toList()));
    }

    /** Returns that difference as a loss, which counts only if it outlasts the time for recovery. */
    List<Anomaly> disagreement(int readsFrom) {
        if (byClient.isEmpty() || dissenting(readsFrom).isEmpty()) {
            return List.of();
        }
        var reads = operations.get().stream().filter(read -> read.invoked() >= readsFrom && !read.isOpen()).toList();
        return List.of(new Anomaly(Anomaly.LOST, reads.stream().map(Operation::invoked).toList(),
                Anomaly.LOST + ": the final reads differ"
                        + reads.stream().map(read -> "\n  " + read).collect(Collectors.joining())));
    }

    /** Returns the servers that lack a write or differ from the others, in the final reads since a {@link #mark}. */
    List<String> behind(int readsFrom) {
        return Stream.concat(lagging(readsFrom, write -> true).stream(), dissenting(readsFrom).stream()).toList();
    }

    /** Returns a line that names the server of each client in an anomaly, after a line break; empty if the servers are unknown. */
    String legend(Anomaly anomaly) {
        if (byClient.isEmpty()) {
            return "";
        }
        var pairs =
                operations.get().stream().filter(operation -> anomaly.operations().contains(operation.invoked()))
                        .map(Operation::client).distinct().sorted().filter(byClient::containsKey)
                        .map(client -> client + " uses " + byClient.get(client)).toList();
        return pairs.isEmpty() ? "" : "\n  servers: " + String.join(", ", pairs);
    }
}

package dev.detsim.workload;

import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.check.QueueOp;
import dev.detsim.core.access.WorldAccess;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Finds the servers of a queue that deliver no new messages after the faults. The other servers can drain a queue without them, so no
 * guarantee is broken. Some queues also serve only one consumer at a time, and such a server is therefore a likely bug, not a failure.
 */
record DeliveryProbe(WorkloadRun<QueueWorkload.Client, QueueOp, List<Long>> workload) {
    /** The first pause between a send and a poll, in nanoseconds. Each further pause is twice as long. */
    private static final long FIRST_PAUSE = 100_000_000;

    /** Tests one server after the other. */
    void run() throws Exception {
        var servers = workload.clients.stream().map(workload.servers::of).distinct().toList();
        for (var server : servers) {
            var own = workload.clients.stream().filter(client -> workload.servers.of(client).equals(server)).toList();
            var sender = workload.clients.stream().filter(client -> !own.contains(client)).findFirst();
            long start = workload.now();
            if (sender.isPresent() && !delivers(sender.get(), own)) {
                WorldAccess.of(workload.sim).staysBehind(server.name(),
                        "for %d ms, its clients received no message that %s sent"
                                .formatted(TimeUnit.NANOSECONDS.toMillis(workload.now() - start), sender.get().name));
            }
        }
    }

    /** Sends until the receivers get a message. It also returns true if nothing can be sent, or a queue pushes the messages to other clients. */
    private boolean delivers(Client<QueueWorkload.Client, QueueOp, List<Long>> sender,
            List<Client<QueueWorkload.Client, QueueOp, List<Long>>> receivers) throws Exception {
        int start = workload.servers.mark();
        long end = workload.endOfWait(workload.workload.options.recovery.toNanos());
        boolean hasSent = false;
        for (long pause = FIRST_PAUSE; workload.now() < end; pause *= 2) {
            hasSent |= sender.takeTurnOf("send");
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, end - workload.now()));
            workload.await(workload.start(receivers, Client::tryFinalTasks));
            if (workload.access.read(workload.history::operations).stream()
                    .anyMatch(each -> each.invoked() >= start && isDelivery(each))) {
                return true;
            }
        }
        return !hasSent;
    }

    private static boolean isDelivery(Operation<QueueOp, List<Long>> operation) {
        return operation.input() instanceof QueueOp.Receive
                && operation.outcome() instanceof Outcome.Returned<List<Long>> returned && !returned.output().isEmpty();
    }
}

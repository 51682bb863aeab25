package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.Delivery;
import dev.detsim.check.History;
import dev.detsim.check.Ordering;
import dev.detsim.check.QueueChecker;
import dev.detsim.check.QueueOp;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/**
 * Sends unique numbers through a queue or log, and finds messages that are lost, duplicated or reordered. Each client both sends and receives.
 * The queue must be empty at first. See {@link QueueChecker}.
 */
public final class QueueWorkload extends Workload<QueueWorkload.Client, QueueOp, List<Long>> {

    private final boolean isLog;
    private final Delivery delivery;
    private final Ordering ordering;

    /** The operations of the queue or log. */
    public interface Client extends WorkloadClient {
        /**
         * Sends a message, and waits until the system has accepted it.
         *
         * @param message a new number
         * @throws Exception if the outcome is unknown
         */
        void send(long message) throws Exception;

        /**
         * Passes the messages that are available to the handler, and returns if there are none. A message counts as delivered when the handler gets
         * it. For at-least-once delivery, acknowledge it afterward; for at-most-once delivery, before.
         *
         * @param handler takes each message; it may be kept and called later, by any thread
         * @throws Exception if the outcome is unknown
         */
        void poll(LongConsumer handler) throws Exception;
    }

    private QueueWorkload(Connector<Client> connector, boolean isLog, Delivery delivery, Ordering ordering) {
        super(connector);
        this.isLog = isLog;
        this.delivery = delivery;
        this.ordering = ordering;
    }

    /**
     * Creates the workload for a queue, which delivers each message to one of its clients.
     *
     * @param delivery how often the queue promises to deliver a message
     * @param ordering the order that it promises
     * @param connector opens a client
     * @return the workload
     */
    public static QueueWorkload queue(Delivery delivery, Ordering ordering, Connector<Client> connector) {
        return new QueueWorkload(connector, false, delivery, ordering);
    }

    /**
     * Creates the workload for a log, which delivers each message to all of its clients.
     *
     * @param delivery how often the log promises to deliver a message to each client
     * @param ordering the order that it promises
     * @param connector opens a client. It reads from the start of the log, or from where the same client has stopped
     * @return the workload
     */
    public static QueueWorkload log(Delivery delivery, Ordering ordering, Connector<Client> connector) {
        return new QueueWorkload(connector, true, delivery, ordering);
    }

    @Override
    Task<Client, QueueOp, List<Long>> next(Turn turn) {
        if (turn.random().nextBoolean()) {
            return Task.command(new QueueOp.Send(turn.unique()), List.of(), client -> client.send(turn.unique()));
        }
        return new Task<>("receive", (client, recorder) -> {
            poll(client, recorder);
            return true;
        });
    }

    /** Polls until nothing arrives. It returns false in between, so that the timeout need not cover a long backlog. */
    @Override
    List<Task<Client, QueueOp, List<Long>>> finalTasks() {
        return List.of(new Task<>("receive", (client, recorder) -> !poll(client, recorder)));
    }

    /** Records each delivery as an operation of its own, because it counts even if the poll fails later. Returns whether there was one. */
    private static boolean poll(Client client, Recorder<QueueOp, List<Long>> recorder) throws Exception {
        var hasReceived = new AtomicBoolean();
        recorder.command(new QueueOp.Receive(), List.of(), () -> client.poll(message -> {
            hasReceived.set(true);
            recorder.observe(new QueueOp.Receive(), List.of(message));
        }));
        return hasReceived.get();
    }

    /** Each client of a log must receive messages, so such a server has already failed the run. */
    @Override
    boolean probeServers(WorkloadRun<Client, QueueOp, List<Long>> run) throws Exception {
        if (!isLog) {
            new DeliveryProbe(run).run();
        }
        return !isLog;
    }

    @Override
    boolean forbidsRedelivery() {
        return delivery != Delivery.AT_LEAST_ONCE;
    }

    @Override
    List<Anomaly> checkEffects(Evidence<Client, QueueOp, List<Long>> evidence) throws Exception {
        return delivery != Delivery.AT_MOST_ONCE ? List.of()
                : evidence.awaitEffects("send", isLog ? Effects::silentLog : Effects::silentQueue);
    }

    @Override
    List<Anomaly> check(History<QueueOp, List<Long>> history) {
        return isLog ? QueueChecker.checkLog(history, delivery, ordering)
                : QueueChecker.checkQueue(history, delivery, ordering);
    }
}

package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.check.SetChecker;
import dev.detsim.check.SetOp;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adds unique numbers to a set, and finds acknowledged writes that are lost or that come from nowhere. Only the final reads must be complete, so it
 * also suits eventually consistent systems. The set must be empty at first. See {@link SetChecker}.
 */
public final class SetWorkload extends Workload<SetWorkload.Client, SetOp, List<Long>> {
    /** One operation in so many is a read. */
    private static final int READS = 10;
    /**
     * A workload with several times this many operations reads as many times less often. Each read returns the whole set, so time and memory
     * would otherwise grow with the square of the operations.
     */
    private static final int OPERATIONS_WITH_ALL_READS = 1000;

    /** The operations of the set. */
    public interface Client extends WorkloadClient {
        /**
         * Adds an element.
         *
         * @param element a new number
         * @throws Exception if the outcome is unknown
         */
        void add(long element) throws Exception;

        /**
         * Reads the set.
         *
         * @return all elements, in any order
         * @throws Exception if the outcome is unknown
         */
        Collection<Long> read() throws Exception;
    }

    /**
     * Creates the workload.
     *
     * @param connector opens a client
     */
    public SetWorkload(Connector<Client> connector) {
        super(connector);
    }

    @Override
    Task<Client, SetOp, List<Long>> next(Turn turn) {
        int rarity = Math.max(1, options.clients * options.operations / OPERATIONS_WITH_ALL_READS);
        if (turn.random().nextInt(READS * rarity) == 0) {
            return read();
        }
        var add = add(turn.unique());
        return rarity == 1 || turn.random().nextInt(rarity) == 0 ? add.readBackWith(read()) : add;
    }

    private static Task<Client, SetOp, List<Long>> add(long element) {
        return Task.command(new SetOp.Add(element), List.of(), client -> client.add(element));
    }

    private static Task<Client, SetOp, List<Long>> read() {
        return Task.query(new SetOp.Read(), client -> Values.numbers(client.read(), "read()"));
    }

    @Override
    List<Task<Client, SetOp, List<Long>>> finalTasks() {
        return List.of(read());
    }

    @Override
    boolean allowsStaleReads() {
        return true;
    }

    @Override
    Predicate<Operation<SetOp, List<Long>>> missingFrom(Operation<SetOp, List<Long>> read) {
        if (!(read.input() instanceof SetOp.Read && read.outcome() instanceof Outcome.Returned<List<Long>> returned)) {
            return write -> false;
        }
        var present = new HashSet<>(returned.output());
        return write -> write.input() instanceof SetOp.Add add && !present.contains(add.element());
    }

    @Override
    List<Anomaly> check(History<SetOp, List<Long>> history) {
        return SetChecker.check(history);
    }
}

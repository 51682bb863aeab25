package dev.detsim.workload;

import dev.detsim.Node;
import dev.detsim.check.History;
import dev.detsim.check.Invocation;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.access.WorldAccess.Phase;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the operations of one client in the history, and as events for the trace viewer. It updates the history outside the simulation, so
 * the search spends no preemptions or delays there, and the recorded intervals are as short as possible.
 */
final class Recorder<I, O> {
    final Unlocks unlocks = new Unlocks();

    private final String client;
    private final History<I, O> history;
    private final HistoryAccess access;
    private final Predicate<? super Exception> neverHappened;
    private final WorldAccess world;
    private final Suspects suspects;
    private final ClientSymptoms symptoms;
    /** False for the calls of a data structure, which have no connections. */
    private final boolean isRemote;

    Recorder(String client, WorkloadRun<?, I, O> run, ClientSymptoms symptoms) {
        this.client = client;
        this.symptoms = symptoms;
        suspects = run.suspects;
        isRemote = !run.workload.isLocal();
        history = run.history;
        access = run.access;
        neverHappened = run.workload.options.neverHappened;
        world = WorldAccess.of(run.sim);
    }

    /** Performs an operation, and returns its result. */
    O query(I input, Callable<O> call) throws Exception {
        return perform(input, call, Object::toString);
    }

    /** Performs an operation that has no result. */
    void command(I input, O done, Node.Main action) throws Exception {
        perform(input, () -> {
            action.run();
            return done;
        }, output -> "ok");
    }

    /** Records a result that has just arrived. */
    void observe(I input, O output) {
        end(begin(input), invocation -> invocation.ok(output), Phase.OK, () -> input + " -> " + output);
    }

    /** Records that the task of this thread has timed out. */
    void timedOut(Thread thread) {
        suspects.timedOut(client, thread);
        symptoms.timedOut(thread);
    }

    private O perform(I input, Callable<O> call, Function<O, String> result) throws Exception {
        int timeouts = symptoms.timeouts();
        var invocation = begin(input);
        O output;
        if (isRemote) {
            world.operationStarts(client, symptoms.kind());
        }
        try {
            output = call.call();
        } catch (Exception e) {
            FailedAssertions.throwFrom(e);
            var thrown = e instanceof NotApplied && e.getCause() instanceof Exception cause ? cause : e;
            boolean hadNoEffect = e instanceof NotApplied || neverHappened.test(e);
            symptoms.threw(thrown, hadNoEffect, timeouts);
            noteEnd(thrown);
            if (hadNoEffect) {
                end(invocation, Invocation::fail, Phase.FAILED, () -> input + " -> failed: " + thrown);
            } else {
                end(invocation, Invocation::unknown, Phase.UNKNOWN, () -> input + " -> unknown: " + thrown);
            }
            throw thrown;
        }
        noteEnd(null);
        end(invocation, open -> open.ok(output), Phase.OK, () -> input + " -> " + result.apply(output));
        return output;
    }

    private void noteEnd(@Nullable Exception thrown) {
        if (isRemote) {
            world.operationEnds(thrown);
        }
    }

    private Invocation<I, O> begin(I input) {
        var invocation = access.update(() -> history.invoke(client, input));
        int number = access.update(invocation::number);
        suspects.invokes(client, number);
        world.operation(number, client, Phase.INVOKED, input::toString);
        return invocation;
    }

    private void end(Invocation<I, O> invocation, Consumer<Invocation<I, O>> how, Phase phase, Supplier<String> text) {
        world.operation(access.update(() -> {
            how.accept(invocation);
            return invocation.number();
        }), client, phase, text);
    }
}

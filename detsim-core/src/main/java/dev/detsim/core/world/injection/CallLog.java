package dev.detsim.core.world.injection;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.DeviceCall;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the network and disk calls around the time of a fault, so that shrinking can move the fault among them. */
public final class CallLog {
    /** Maximum number of calls that are kept before that time, and again after it. */
    private static final int AROUND = 400;

    private final DeviceCall.@Nullable Query query;
    private final Clock clock;
    private final StackFinder stacks;
    private final Deque<Supplier<DeviceCall>> calls = new ArrayDeque<>();
    private int later;

    CallLog(RunOptions options, Clock clock, StackFinder stacks) {
        query = options.recording().flatMap(RecordingPlan::experiment).orElse(null) instanceof DeviceCall.Query own
                ? own : null;
        this.clock = clock;
        this.stacks = stacks;
    }

    boolean isWanted() {
        return query != null;
    }

    void add(SimThread running, String node, int number, Operation operation, Supplier<String> what) {
        if (query == null || later == AROUND || !query.nodes().contains(node)) {
            return;
        }
        long now = clock.now();
        later += now >= query.nanos() ? 1 : 0;
        if (later == 0 && calls.size() == AROUND) {
            calls.removeFirst();
        }
        String words = what.get();
        Supplier<ThreadStack> stack = stacks.capture(running, clock.steps());
        calls.add(() -> new DeviceCall(number, now, operation, words, stack.get()));
    }

    /** Returns the calls that were kept. */
    public List<DeviceCall> calls() {
        return calls.stream().map(Supplier::get).toList();
    }
}

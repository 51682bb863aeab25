package dev.detsim.core.node;

import dev.detsim.Fault;
import dev.detsim.core.access.WorldAccess.SlowStatements;
import dev.detsim.core.time.Clock;
import dev.detsim.core.time.Span;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.FaultChange;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.RunLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** The slow-statement faults that are in force on one database server. If several apply to a statement, the longest delay counts. */
public final class StatementFaults implements SlowStatements {
    private final String node;
    private final Clock clock;
    private final RunLog log;
    private final EventLog events;
    /** Each rule chooses the nanoseconds for one statement. */
    private final List<LongSupplier> rules = new ArrayList<>();

    /** Creates the faults of a node. */
    public StatementFaults(String node, Clock clock, RunLog log, EventLog events) {
        this.node = node;
        this.clock = clock;
        this.log = log;
        this.events = events;
    }

    @Override
    public boolean arePossible() {
        return !rules.isEmpty();
    }

    @Override
    public Duration nextDelay() {
        long nanos = 0;
        for (LongSupplier rule : rules) {
            nanos = Math.max(nanos, rule.getAsLong());
        }
        log.count(CounterNames.EFFECTIVE + "slow-statement", nanos > 0 ? 1 : 0);
        return Duration.ofNanos(nanos);
    }

    @Override
    public Fault inject(Duration delay) {
        long nanos = Span.nanos(delay, () -> "the delay of slow statements on node [" + node + "] is");
        return add(() -> nanos, "each takes " + Durations.text(nanos) + " longer");
    }

    /** Makes a percentage of the statements last until {@code nanos} from now. {@code percentiles} gives each statement a number from 0 to 99. */
    public Fault stall(int percent, long nanos, IntSupplier percentiles) {
        long began = clock.now();
        return add(() -> percentiles.getAsInt() < percent ? nanos - (clock.now() - began) : 0,
                percent + "% of statements");
    }

    private Fault add(LongSupplier rule, String detail) {
        String description = "slow-statement fault on " + node + " (" + detail + ")";
        rules.add(rule);
        note(description, true);
        return () -> {
            if (rules.remove(rule)) {
                note(description, false);
            }
        };
    }

    private void note(String description, boolean begins) {
        events.add(Kind.FAULT, node, null, () -> new FaultChange(description, begins, Optional.empty()));
    }
}

package dev.detsim.core.driver;

import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Tells the disks which state each power failure leaves, and collects the alternatives for an exhaustive search. */
public final class DiskStateLog {
    private final List<String> named;
    private final Optional<Exploration> exploration;
    private final BooleanSupplier isPastLastFault;
    private final List<Survey.PowerFailure> failures = new ArrayList<>();
    private boolean hasVaried;

    /** Creates the log of a run. An earlier run of the search has listed the alternatives before the last fault of its plan. */
    public DiskStateLog(RunOptions options, BooleanSupplier isPastLastFault) {
        named = DiskStates.of(options.plan());
        exploration = options.exploration();
        this.isPastLastFault = isPastLastFault;
    }

    /** Returns the state that the plan names for the next power failure. */
    public Optional<String> next() {
        return failures.size() < named.size() ? Optional.of(named.get(failures.size())) : Optional.empty();
    }

    /** Returns the maximum number of states to list for the next power failure; 0 if none are wanted. */
    public int wanted() {
        return exploration.filter(
                own -> next().isEmpty() && isPastLastFault.getAsBoolean() && (own.variesAllDisks() || !hasVaried))
                .map(Exploration::diskStates).orElse(0);
    }

    /** Records a power failure. */
    public void add(Survey.PowerFailure failure) {
        hasVaried |= isPastLastFault.getAsBoolean();
        failures.add(failure);
    }

    /** Returns all power failures of a run that is part of a search. */
    public List<Survey.PowerFailure> surveyed() {
        return exploration.isPresent() ? List.copyOf(failures) : List.of();
    }
}

package dev.detsim.core.plan;

import dev.detsim.FaultKind;
import java.util.Collection;
import java.util.TreeSet;

/**
 * The fault kinds of a test that has started from {@code Faults.swarm()}, and has not removed disk errors. Seeds inject only the kinds in the
 * set, but a search by call site adds disk errors. {@code Faults} cannot say so in a component, because that would break record patterns.
 */
public final class DefaultKinds extends TreeSet<FaultKind> {
    private static final long serialVersionUID = 1;

    /** Creates a copy of some kinds. */
    public DefaultKinds(Collection<FaultKind> kinds) {
        super(kinds);
    }
}

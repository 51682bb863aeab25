package dev.detsim;

import java.util.Collection;
import java.util.TreeSet;

/**
 * The fault kinds of a test that has started from {@link Faults#swarm}, and has not removed disk errors. {@link Faults} cannot say so in a
 * further component, because that would break record patterns.
 */
final class DefaultKinds extends TreeSet<FaultKind> {
    private static final long serialVersionUID = 1;

    DefaultKinds(Collection<FaultKind> kinds) {
        super(kinds);
    }
}

package dev.detsim;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A fault that a test defines, such as a change of membership, a leader transfer or an upgrade of one node:
 *
 * <pre>{@code
 * var removal = CustomFault.of("remove-member", node -> admin.remove(node.name())).endingWith(node -> admin.add(node.name()));
 * sim.faults(Faults.swarm(), servers, removal);
 * }</pre>
 *
 * <p>The seed chooses whether a run has this fault, when it begins, on which target, and how long it lasts. It overlaps with other faults, but
 * never with itself, and does not count against the {@linkplain Faults#quorum(int) quorum}.
 *
 * <p>Each action runs in a new thread of the test's process, and may block. Other faults can make it fail, so an exception does not fail the test,
 * and an action is interrupted after 30 s. An {@link Error}, such as a failed assertion, fails the test.
 */
public final class CustomFault {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]{0,59}");

    private final String name;
    private final Action start;
    private final Optional<Action> end;

    /** The code that begins or ends a fault. */
    @FunctionalInterface
    public interface Action {
        /** Acts on the target that the seed has chosen, which may be down, paused or cut off. */
        void run(Node target) throws Exception;
    }

    private CustomFault(String name, Action start, Optional<Action> end) {
        this.name = name;
        this.start = start;
        this.end = end;
    }

    /**
     * Returns a fault without an end. Reports, plans and baselines identify it by its name.
     *
     * @throws IllegalArgumentException unless the name has 1 to 60 letters, digits and hyphens
     */
    public static CustomFault of(String name, Action start) {
        if (name == null || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a custom fault is [" + name
                    + "]: expected up to 60 letters, digits and hyphens, such as remove-member");
        }
        return new CustomFault(name, checked(start, "action", name), Optional.empty());
    }

    /**
     * Returns a copy that {@code end} undoes, on the same target. The end also runs if the start has thrown, because that may have had an effect.
     * It is repeated until it returns normally, and {@link Sim#heal} waits for that.
     */
    public CustomFault endingWith(Action end) {
        return new CustomFault(name, start, Optional.of(checked(end, "end", name)));
    }

    private static Action checked(Action action, String role, String name) {
        return requireNonNull(action,
                () -> "the " + role + " of the custom fault [" + name + "] is [null]: expected the code to run");
    }

    /** Returns its name. */
    public String name() {
        return name;
    }

    /** Returns the action that begins it. */
    public Action start() {
        return start;
    }

    /** Returns the action that ends it, if it has one. */
    public Optional<Action> end() {
        return end;
    }
}

package java.lang;

/**
 * A data race: two accesses to the same memory, at least one of them a write, with nothing that orders them.
 *
 * @param memory what was accessed: a field with its class, the class of an object, or an element of an array
 * @param first  the access that came first in this run
 * @param second the other
 */
public record DetsimRace(String memory, Access first, Access second) {
    /** The prefix of {@link #memory} for an object whose class is not in a package {@code java.*}. */
    public static final String OBJECT = "an object of ";

    /** Is told of each race that a world finds, by one of the two threads. */
    public interface Witness {
        /** The second access is just about to happen. Returns false if the test ignores this race. */
        boolean saw(DetsimRace race);
    }

    /**
     * An access.
     *
     * @param thread who made it
     * @param task   the number of the pool's task that made it, or 0
     * @param place  class, method, file and line
     * @param writes whether it may have changed something
     */
    public record Access(DetsimContinuation thread, int task, String place, boolean writes) {
    }
}

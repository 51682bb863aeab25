package dev.detsim;

/**
 * A data race: two threads of a process have accessed the same memory, at least one of them to write, with nothing that orders them. On
 * another machine, or in another run, either may see what the other does in part, late, or never.
 *
 * @param seed   the seed of a run that shows it
 * @param memory what they accessed: a field with its class, the class of an object that is made for one thread, or an element of an array
 * @param first  the access that came first in that run
 * @param second the other
 */
public record Race(long seed, String memory, Access first, Access second) {
    /**
     * An access.
     *
     * @param thread who made it: the node and the thread, such as {@code server/worker-1}
     * @param place  class, method, file and line
     * @param writes whether it may have changed something
     */
    public record Access(String thread, String place, boolean writes) {
        @Override
        public String toString() {
            return thread + (writes ? " writes at " : " reads at ") + place;
        }
    }
}

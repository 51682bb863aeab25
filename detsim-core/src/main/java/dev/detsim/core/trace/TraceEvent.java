package dev.detsim.core.trace;

import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import java.util.Locale;
import java.util.Optional;

/**
 * One recorded event of a run.
 *
 * @param step   number of the step in which it happened
 * @param nanos  virtual time since the start of the world, in nanoseconds
 * @param node   name of the node, or the empty string for the world itself
 * @param thread name of the thread, or the empty string for the world itself
 * @param kind   what it was about; {@link Kind#STEP} is a switch to the thread
 * @param payload what happened
 * @param reach  what else it concerns
 * @param times  the number of equal events that this one stands for
 * @param index  its identity in a recorded run: the number of earlier events in the run's event file. That file lacks the kinds
 *               {@link Kind#ACCESS} and {@link Kind#LINK}, whose index is therefore that of the next event
 */
public record TraceEvent(long step, long nanos, String node, String thread, Kind kind, Payload payload, Reach reach,
        int times, long index) {
    private static final int MOST_SHAPE_LETTERS = 400;

    /**
     * How far an event reaches.
     *
     * @param peer name of the other node, such as the one that a packet goes to; empty if there is none
     * @param end  virtual time at which it is over, such as that at which the packet arrives, in nanoseconds; {@link #NEVER} if it is
     *             lost, 0 if it takes no time
     * @param transfer the bytes that it sends or receives
     */
    public record Reach(String peer, long end, Optional<Transfer> transfer) {
        /** The end of what does not arrive. */
        public static final long NEVER = -1;
        /** That of an event at one node and one time. */
        public static final Reach NONE = new Reach("", 0);

        /** Creates the reach of an event that transfers no bytes. */
        public Reach(String peer, long end) {
            this(peer, end, Optional.empty());
        }
    }

    /** Creates an event that happened once. */
    public TraceEvent(long step, long nanos, String node, String thread, Kind kind, Payload payload, Reach reach) {
        this(step, nanos, node, thread, kind, payload, reach, 1, 0);
    }

    /** An event at one node and one time. */
    public TraceEvent(long step, long nanos, String node, String thread, Kind kind, String detail) {
        this(step, nanos, node, thread, kind, new Payload.Text(detail), Reach.NONE);
    }

    /** Returns the payload in words, for output; it has several lines if they were printed at once. */
    public String detail() {
        return payload.text() + (times == 1 ? "" : String.format(Locale.ROOT, " (last of %,d)", times));
    }

    /** Returns a copy that stands for {@code count} equal events, of which it is the last. */
    public TraceEvent repeated(int count) {
        return new TraceEvent(step, nanos, node, thread, kind, payload, reach, count, index);
    }

    /** Returns whether the event is an injected fault, delay, preemption or spurious wakeup, or the beginning of one. */
    public boolean isDisturbance() {
        return switch (payload) {
            case Payload.FaultChange change -> change.begins();
            case Payload.ProcessChange change ->
                change.transition() == Transition.CRASHED || change.transition() == Transition.PAUSED;
            case Payload.DiskCall call -> call.effect() == Payload.DiskCall.Effect.ERROR;
            default -> kind == Kind.FAULT || kind == Kind.HOLD_UP || kind == Kind.WAKE_UP;
        };
    }

    /** Returns whether the event is a disturbance of a node, a disk or the network, and not of a thread. */
    public boolean isFault() {
        return isDisturbance() && kind != Kind.HOLD_UP && kind != Kind.WAKE_UP;
    }

    /** Returns whether the event is a network call, a disk call, a statement or a client's operation. */
    public boolean isProgress() {
        return kind == Kind.NETWORK || kind == Kind.DISK || kind == Kind.INTEGRATION || kind == Kind.CLIENT;
    }

    /** Returns the text without its digits, which is the same each time that a program takes the same path. */
    public String shape() {
        var shape = new StringBuilder();
        payload.text().chars().filter(each -> !Character.isDigit(each)).limit(MOST_SHAPE_LETTERS)
                .forEach(each -> shape.append((char) each));
        return shape + (payload instanceof Payload.Access access ? ":" + access.frame().getLineNumber() : "");
    }

    /** Returns whether a network call has timed out, or its connection has failed. */
    public boolean isFailedCall() {
        return kind == Kind.TIMEOUT || payload instanceof Payload.ConnectionFailure;
    }

    /** Returns where the thread was delayed or preempted; empty for other events. */
    public Optional<Location> interruption() {
        return switch (payload) {
            case Payload.Delay delay -> Optional.of(delay.location());
            case Payload.Preemption preemption -> Optional.of(preemption.location());
            default -> Optional.empty();
        };
    }

    /** Node and thread as far as there are any, such as {@code n1/main}. */
    public String place() {
        return thread.isEmpty() ? node : node + "/" + thread;
    }

    @Override
    public String toString() {
        return "%d %d.%09d %s/%s %s %s".formatted(
                step, nanos / 1_000_000_000, nanos % 1_000_000_000, node, thread, kind, detail());
    }
}

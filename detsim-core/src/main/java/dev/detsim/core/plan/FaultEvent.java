package dev.detsim.core.plan;

import dev.detsim.FaultKind;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Operation;
import java.util.List;
import java.util.Optional;

/**
 * One fault as data: what strikes whom, when, for how long.
 *
 * @param kind     what it is
 * @param at       when it strikes, in virtual nanoseconds since the start of the world
 * @param duration how long it lasts, in nanoseconds
 * @param targets  names of the nodes that it strikes, in the order in which the nemesis was given them, in which they stand
 *                 around a bridge or in a ring, or from the sender to the receiver of a slow link, who may be missing: then
 *                 all that the sender sends is slow
 * @param strength percent of packets, of statements or of calls on a disk that it strikes, milliseconds by which a link is slow or a
 *                 clock ahead, or kilobytes a second that fit through a link; {@link #ONCE}, the number of an {@link ErrorReply}, or 0 for other kinds
 * @param effect   0 if it strikes at that time; else it waits for the so-many-th effect of its targets on network or disk after it,
 *                 and strikes just before that, or when half of its time is over
 * @param place    where the program is when it strikes, in place of its time and effect
 * @param counting what {@code effect} counts
 * @param ofCall   the stall or the error, if it is the fault of a single system call
 * @param steady   the direction of the packets, if it is a slow link that delays all packets to or from one node by the same time
 * @param custom   the name that the test has given it, if it is a custom fault
 */
public record FaultEvent(FaultKind kind, long at, long duration, List<String> targets, int strength,
        int effect, Optional<Place> place, Counting counting, Optional<CallFault> ofCall,
        Optional<Direction> steady, Optional<String> custom) implements Disturbance {
    /** The strength of a disk error that fails a single call. */
    public static final int ONCE = -1;

    /** What a fault counts while it waits. */
    public enum Counting {
        /** The network and disk calls of its targets after its time. */
        EFFECT,
        /** Their fsyncs after its time. Just before an fsync, a power failure has the most data to lose or tear. */
        FSYNC,
        /** Their sends, and their calls that change a file, after its time. A pause there separates a check from the action that relies on it. */
        WRITE,
        /** Each {@link Operation} of its one target since the start of the run. Such a fault has no time. */
        OPERATION
    }

    /** The packets of a node that a steady delay affects. */
    public enum Direction {
        INBOUND,
        OUTBOUND
    }

    /** Returns a delay of all packets to or from a node, by the same number of milliseconds. */
    public static FaultEvent steadyDelay(String node, Direction direction, int millis, long at, long duration) {
        return new FaultEvent(FaultKind.SLOW_LINK, at, duration, List.of(node), millis, 0, Optional.empty(),
                Counting.EFFECT, Optional.empty(), Optional.of(direction), Optional.empty());
    }

    /** Returns an occurrence of a custom fault. Its duration is the time from the return of its action to its end. */
    public static FaultEvent custom(String name, String node, long at, long duration) {
        return new FaultEvent(FaultKind.CUSTOM, at, duration, List.of(node), 0, 0, Optional.empty(), Counting.EFFECT,
                Optional.empty(), Optional.empty(), Optional.of(name));
    }

    /** Returns a fault before an operation of one node. It lasts for so many nanoseconds, during which a disk error fails every call. */
    public static FaultEvent beforeOperation(FaultKind kind, String node, int operation, long duration) {
        int strength = kind == FaultKind.DISK_ERROR || kind == FaultKind.SLOW_STATEMENT ? 100 : 0;
        return new FaultEvent(kind, 0, duration, List.of(node), strength, operation,
                Optional.empty(), Counting.OPERATION, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns the fault of one system call of a node, which lasts for so many nanoseconds. */
    public static FaultEvent beforeOperation(CallFault fault, String node, int operation, long duration) {
        return new FaultEvent(fault.kind(), 0, duration, List.of(node), 0, operation, Optional.empty(),
                Counting.OPERATION, Optional.of(fault), Optional.empty(), Optional.empty());
    }

    /** Returns whether it waits for a time, and not for a place or an operation. */
    public boolean isTimed() {
        return place.isEmpty() && counting != Counting.OPERATION;
    }

    /** Returns the number of the operation that it waits for; 0 if it waits for something else. */
    public int operation() {
        return counting == Counting.OPERATION ? effect : 0;
    }

    /** Returns a copy that waits for so many of these. */
    public FaultEvent before(Counting counted, int number) {
        return new FaultEvent(kind, at, duration, targets, strength, number, Optional.empty(), counted, ofCall, steady,
                custom);
    }

    /** Returns a copy with another duration, in nanoseconds. */
    public FaultEvent lasting(long nanos) {
        return new FaultEvent(kind, at, nanos, targets, strength, effect, place, counting, ofCall, steady, custom);
    }

    /** Returns a copy of another kind. */
    public FaultEvent as(FaultKind other) {
        return new FaultEvent(other, at, duration, targets, strength, effect, place, counting, Optional.empty(),
                Optional.empty(), Optional.empty());
    }

    /** Returns a copy with another strength. */
    public FaultEvent withStrength(int other) {
        return new FaultEvent(kind, at, duration, targets, other, effect, place, counting, ofCall, steady, custom);
    }

    /** Returns whether it ends processes, which restart when it is over. */
    public boolean isCrash() {
        return kind == FaultKind.KILL || kind == FaultKind.POWER_OFF;
    }

    /** Returns whether its targets cannot be heard from while it lasts. */
    public boolean isOutage() {
        return isOutage(kind) && ofCall().isEmpty();
    }

    /** Returns its name in plans, counters and reports. */
    public String name() {
        return ofCall().map(CallFault::name).orElseGet(() -> PlanText.name(kind) + custom.map(" "::concat).orElse(""));
    }

    /** Returns whether faults of this kind are partitions, pauses or downtimes. */
    public static boolean isOutage(FaultKind kind) {
        return switch (kind) {
            case KILL, POWER_OFF, PAUSE, PARTITION, PARTITION_ONE_WAY, BRIDGE, MAJORITIES_RING -> true;
            default -> false;
        };
    }

    /** Returns a copy with another time, in nanoseconds, if it has one. */
    public FaultEvent movedTo(long time) {
        return isTimed()
                ? new FaultEvent(kind, time, duration, targets, strength, effect, place, counting, ofCall, steady,
                        custom)
                : this;
    }
    /** One that strikes at its time, or at an effect after it. */
    public FaultEvent(FaultKind kind, long at, long duration, List<String> targets, int strength, int effect) {
        this(kind, at, duration, targets, strength, effect, Optional.empty(), Counting.EFFECT, Optional.empty(),
                Optional.empty(), Optional.empty());
    }

    /** One that strikes at its time. */
    public FaultEvent(FaultKind kind, long at, long duration, List<String> targets, int strength) {
        this(kind, at, duration, targets, strength, 0);
    }

    /** The same, just before an effect. */
    public FaultEvent before(int effect) {
        return before(Counting.EFFECT, effect);
    }

    /** The same at a place of the program, from which on it lasts so long, in nanoseconds. */
    public FaultEvent before(Place where, long lasts) {
        return new FaultEvent(kind, 0, lasts, targets, strength, 0, Optional.of(where), Counting.EFFECT, ofCall, steady,
                custom);
    }

    @Override
    public String line() {
        return PlanText.line(this);
    }

    /** Returns a short sentence about this fault, without its start time: {@code n1 is killed, and restarts 2.5 s later}. */
    public String description() {
        return description(List.of());
    }

    /** Returns the same sentence, and names the other side of a partition if {@code nodes} lists all nodes that get faults. */
    public String description(List<String> nodes) {
        return FaultDescriptions.of(this, nodes);
    }

    /** When it ends. */
    public long end() {
        return at + duration;
    }

    /** Whether some of its targets cannot do their part of a quorum. */
    public boolean disables() {
        return disables(kind) || steady.isPresent() || ofCall().filter(fault -> !fault.isOnce()).isPresent();
    }

    /** Whether a fault of this kind keeps nodes from doing their part of a quorum. */
    public static boolean disables(FaultKind kind) {
        return switch (kind) {
            case KILL, PAUSE, PARTITION, PARTITION_ONE_WAY, HOLD, BRIDGE, MAJORITIES_RING, POWER_OFF, DISK_STALL,
                    DISK_ERROR, ROLLING_RESTART ->
                true;
            case CLOCK_JUMP, SLOW_LINK, LOSS, REORDERING, CORRUPTION, BANDWIDTH, RESET, RESET_ONE_WAY,
                    SILENT_CONNECTION, SLOW_STATEMENT, ERROR_REPLY, CUSTOM ->
                false;
        };
    }

    /** Returns whether it can be placed before such an operation. */
    public boolean suits(Operation operation) {
        return ofCall().isPresent() ? operation != Operation.END : suits(kind, operation);
    }

    /** Returns whether a fault of this kind can be placed before such an operation. */
    public static boolean suits(FaultKind kind, Operation operation) {
        return switch (kind) {
            case KILL, POWER_OFF -> operation != Operation.SEND;
            case RESET, RESET_ONE_WAY, SILENT_CONNECTION, ERROR_REPLY ->
                operation == Operation.SEND || operation == Operation.REPLY;
            case DISK_ERROR -> operation == Operation.TRANSFER || operation == Operation.FSYNC;
            case SLOW_STATEMENT -> operation == Operation.REPLY;
            default -> false;
        };
    }

    /** Whether a fault of this kind strikes all nodes, whose order says who can reach whom. */
    public static boolean arranges(FaultKind kind) {
        return kind == FaultKind.BRIDGE || kind == FaultKind.MAJORITIES_RING;
    }

    /** The targets that cannot do their part of a quorum. Where all are targets, a majority can. */
    public List<String> disabled() {
        if (!disables()) {
            return List.of();
        }
        if (kind == FaultKind.ROLLING_RESTART) {
            return targets.subList(0, 1);
        }
        return arranges(kind) ? targets.subList(0, (targets.size() - 1) / 2) : targets;
    }
}

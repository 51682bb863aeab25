package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.random.Draws;
import dev.detsim.core.schedule.OutageTimes;
import dev.detsim.core.world.injection.Outages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The faults that a seed draws, one after another and without end: a function of the seed, the wishes and the number of
 * targets alone, whatever the run makes of them. At any time enough targets are untouched by kills, pauses and partitions.
 */
public final class DrawnFaults implements Iterator<FaultEvent> {
    private static final long SHORTEST = Outages.SHORTEST;
    private static final long LEAST_QUIET = 1_000_000;
    private static final double OVERLAP = 0.3;
    /**
     * Kinds that get seeds of their own, because other faults hide their bugs. Power failures show what a program forgets to fsync. A late
     * message does harm only if the rest of the system makes progress meanwhile.
     */
    private static final List<FaultKind> ALONE = List.of(FaultKind.POWER_OFF, FaultKind.REORDERING);
    /** The share of the remaining seeds that each of these kinds gets, in turn. */
    private static final double ALONE_SHARE = 0.25;
    /** The last effect that a fault waits for is the 256th: two to the power of one less. */
    private static final int MOST_EFFECTS = 9;
    /** With 4 more a power of two: a clock jumps by two hours at most. */
    private static final int MOST_JUMP = 20;
    /** The kinds of long outage. Partitions and pauses are more likely, because their nodes come back with outdated beliefs. */
    private static final List<FaultKind> OUTAGES =
            List.of(FaultKind.PARTITION, FaultKind.PARTITION, FaultKind.PARTITION,
                    FaultKind.PAUSE, FaultKind.PAUSE, FaultKind.PAUSE, FaultKind.PAUSE, FaultKind.PARTITION_ONE_WAY,
                    FaultKind.BRIDGE,
                    FaultKind.MAJORITIES_RING, FaultKind.KILL, FaultKind.POWER_OFF);
    /** The share of the long pauses that wait for a send or a write, and the most of those that they wait for. */
    private static final double PAUSES_BEFORE_WRITES = 0.75;
    private static final int MOST_WRITES = 6;
    /** The share of the disk errors that fail a single call. */
    private static final double SINGLE_ERRORS = 0.25;

    private final Draws draws;
    private final Faults wishes;
    private final Quorum quorum;
    private final Downtime downtime;
    private final List<String> names;
    private final List<String> databases;
    private final int targets;
    private final List<FaultKind> kinds;
    private final List<FaultEvent> active = new ArrayList<>();
    private long time;

    /** Faults for the nodes of these names, from a time on. */
    public DrawnFaults(Draws draws, Faults wishes, List<String> names, long begin) {
        this(draws, wishes, names, names, begin);
    }

    /** Creates faults for nodes of which only {@code databases} run statements. */
    DrawnFaults(Draws draws, Faults wishes, List<String> names, List<String> databases, long begin) {
        this.databases = databases;
        this.draws = draws;
        this.wishes = wishes;
        this.names = names;
        targets = names.size();
        time = begin;
        downtime = new Downtime(wishes.meanFault().toNanos());
        quorum = Quorum.of(wishes, targets);
        kinds = subset(quorum.possible(wishes.kinds()));
    }

    /** Makes faults more frequent by shortening both them and their gaps, and less frequent by lengthening only the gaps. */
    static Faults scaled(Faults wishes, double rate) {
        if (rate == 1) {
            return wishes;
        }
        long fault = (long) (wishes.meanFault().toNanos() / Math.max(1, rate));
        long period = (long) (wishes.meanQuiet().plus(wishes.meanFault()).toNanos() / rate);
        return wishes.pace(Duration.ofNanos(Math.max(0, period - fault)), Duration.ofNanos(fault));
    }

    /** The wishes that can never come true, with the reasons, in words. */
    Optional<String> impossible() {
        return quorum.impossible(wishes.kinds());
    }

    /** Chooses a fault of this seed's kinds that comes before all others. */
    Optional<EarlyFault> early(Draws own) {
        Optional<EarlyFault> early =
                EarlyFault.of(own, kinds, kind -> kind == FaultKind.SLOW_STATEMENT ? databases : names,
                        Math.max(SHORTEST, wishes.meanFault().toNanos()));
        // An early crash ends before the first timed fault, which must leave it the time to restart.
        time += early.map(chosen -> downtime.least(chosen.fault().kind())).orElse(0L);
        return early.map(chosen -> new EarlyFault(withError(chosen.fault(), own), chosen.counted()));
    }

    /** Chooses the error of an error reply, and whether a disk error is a single one. */
    private FaultEvent withError(FaultEvent fault, Draws from) {
        if (fault.kind() == FaultKind.ERROR_REPLY) {
            List<ErrorReply> errors = databases.containsAll(fault.targets()) ? ErrorReply.SQL : ErrorReply.HTTP;
            return fault.withStrength(errors.get(from.below(errors.size())).number());
        }
        return fault.kind() == FaultKind.DISK_ERROR && from.chance(SINGLE_ERRORS) ? fault.withStrength(FaultEvent.ONCE)
                : fault;
    }

    /** A seed that has some kinds only finds what a mix of all kinds hides. */
    private List<FaultKind> subset(Set<FaultKind> all) {
        for (FaultKind kind : ALONE) {
            if (all.size() > 1 && all.contains(kind) && draws.chance(ALONE_SHARE)) {
                return List.of(kind);
            }
        }
        Set<FaultKind> chosen = EnumSet.noneOf(FaultKind.class);
        while (chosen.isEmpty()) {
            for (FaultKind k : all) {
                if (draws.chance(0.6)) {
                    chosen.add(k);
                }
            }
        }
        return List.copyOf(chosen);
    }

    /** True: there is always another one. */
    @Override
    public boolean hasNext() {
        return true;
    }

    /** The next fault; its time is not before that of the one before. */
    @Override
    public FaultEvent next() {
        while (true) {
            time += Math.max(LEAST_QUIET, exponential(wishes.meanQuiet().toNanos()));
            FaultEvent e = draw();
            if (keepsQuorum(e)) {
                active.add(e);
                if (!draws.chance(OVERLAP)) {
                    time = e.end();
                }
                return e;
            }
        }
    }

    private FaultEvent draw() {
        FaultKind kind = kinds.get(draws.below(kinds.size()));
        long duration = Math.max(SHORTEST, exponential(wishes.meanFault().toNanos()));
        // A crash may spend half of its duration waiting for an effect.
        return draw(kind, Math.max(duration, 2 * downtime.least(kind)));
    }

    /** Chooses an outage of any enabled kind, also one that this seed does not use otherwise; empty if the quorum allows none. */
    Optional<FaultEvent> outage(long at, OutageTimes.Length length) {
        List<FaultKind> usable = OUTAGES.stream().filter(quorum.possible(wishes.kinds())::contains).toList();
        time = at;
        if (usable.isEmpty()) {
            return Optional.empty();
        }
        FaultEvent outage = draw(usable.get(draws.below(usable.size())), length.nanos());
        // While a pause waits for a write, its node can reset the timer at which the pause is to end.
        boolean waitsForWrite = outage.kind() == FaultKind.PAUSE && !length.endsAtTimer();
        return Optional.of(waitsForWrite ? beforeWrite(outage, draws) : outage).filter(this::keepsQuorum);
    }

    /** Usually moves a pause to just before a send or a write, where the node has already checked that it may act. */
    static FaultEvent beforeWrite(FaultEvent pause, Draws draws) {
        return draws.chance(PAUSES_BEFORE_WRITES)
                ? pause.before(FaultEvent.Counting.WRITE, 1 + draws.below(MOST_WRITES))
                : pause;
    }

    private FaultEvent draw(FaultKind kind, long duration) {
        return switch (kind) {
            case ERROR_REPLY -> withError(new FaultEvent(kind, time, duration, some(1), 0), draws);
            case PAUSE, RESET, RESET_ONE_WAY -> new FaultEvent(kind, time, duration, some(1), 0).before(effect());
            case PARTITION_ONE_WAY, HOLD, SILENT_CONNECTION -> new FaultEvent(kind, time, duration, some(1), 0);
            // Several at once: what several processes lose together is what a quorum loses.
            case KILL -> new FaultEvent(kind, time, duration, some(minority()), 0).before(effect());
            case POWER_OFF -> powerFailure(new FaultEvent(kind, time, duration, some(minority()), 0), effect());
            case PARTITION -> new FaultEvent(kind, time, duration, some(minority()), 0);
            // A link is slow in one direction.
            case SLOW_LINK -> new FaultEvent(kind, time, duration, shuffled().subList(0, Math.min(2, targets)),
                    5 + draws.below(196));
            case LOSS, CORRUPTION -> new FaultEvent(kind, time, duration, List.of(), 1 + draws.below(30));
            case REORDERING -> reordering(duration);
            case DISK_STALL -> new FaultEvent(kind, time, duration, some(1), 0);
            case DISK_ERROR -> withError(new FaultEvent(kind, time, duration, some(1), 10 + draws.below(91)), draws);
            case SLOW_STATEMENT -> new FaultEvent(kind, time, duration,
                    List.of(databases.get(draws.below(databases.size()))), 10 + draws.below(91));
            case CLOCK_JUMP -> new FaultEvent(kind, time, duration, some(1), jump());
            case BANDWIDTH -> new FaultEvent(kind, time, duration, List.of(), 20 + draws.below(181));
            case BRIDGE, MAJORITIES_RING, ROLLING_RESTART -> new FaultEvent(kind, time, duration, shuffled(), 0);
            case CUSTOM -> throw new IllegalArgumentException("custom faults have their own timelines");
        };
    }

    /**
     * Delays packets in the whole network, to all targets, or to some of them. If only the packets to targets are late, the other nodes keep
     * working at full speed. About half of those packets are late, so that every combination of late and prompt messages is likely.
     */
    private FaultEvent reordering(long duration) {
        List<String> receivers = switch (draws.below(3)) {
            case 0 -> List.of();
            case 1 -> some(targets);
            default -> some(1 + draws.below(targets));
        };
        int percent = receivers.isEmpty() ? 1 + draws.below(50) : 30 + draws.below(41);
        return new FaultEvent(FaultKind.REORDERING, time, duration, receivers, percent);
    }

    /** A program that fsyncs each write has data to lose for only a short time, so every other one that waits does so for the next fsync. */
    private static FaultEvent powerFailure(FaultEvent fault, int effect) {
        return effect % 2 == 1 ? fault.before(FaultEvent.Counting.FSYNC, 1) : fault.before(effect);
    }

    /** Half strike at their time, mostly while nobody does anything; the others in the middle of some work, mostly near its beginning. */
    private int effect() {
        return draws.chance(0.5) ? 0 : 1 + draws.below(1 << draws.below(MOST_EFFECTS));
    }

    /** In milliseconds, back as often as ahead: from a little to hours. */
    private int jump() {
        int jump = 1 + draws.below(1 << 4 + draws.below(MOST_JUMP));
        return draws.chance(0.5) ? -jump : jump;
    }

    private int minority() {
        return 1 + draws.below(Math.max(1, targets - Math.max(1, quorum.nodes())));
    }

    private List<String> some(int count) {
        Set<Integer> chosen = new TreeSet<>();
        while (chosen.size() < count) {
            chosen.add(draws.below(targets));
        }
        return chosen.stream().map(names::get).toList();
    }

    private List<String> shuffled() {
        List<String> rest = new ArrayList<>(names);
        return IntStream.range(0, targets).mapToObj(_ -> rest.remove(draws.below(rest.size()))).toList();
    }

    private boolean keepsQuorum(FaultEvent e) {
        active.removeIf(a -> a.end() <= e.at());
        if (!e.disables()) {
            return true;
        }
        Set<String> disabled = new TreeSet<>(e.disabled());
        active.forEach(a -> disabled.addAll(a.disabled()));
        boolean again =
                active.stream().anyMatch(a -> a.disables() && a.targets().stream().anyMatch(e.targets()::contains));
        return !again && targets - disabled.size() >= quorum.nodes();
    }

    private long exponential(long mean) {
        return (long) Math.min(-Math.log(1 - draws.unit()) * mean, (double) Outages.LONGEST_ORDINARY * mean);
    }
}

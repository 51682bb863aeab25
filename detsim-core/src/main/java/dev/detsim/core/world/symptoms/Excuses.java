package dev.detsim.core.world.symptoms;

import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.world.symptoms.Impact.Effect;
import dev.detsim.core.world.symptoms.Impact.Place;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Holds failures against the faults that could have caused them. A fault excuses only what its {@link Impact} explains:
 *
 * <ul>
 * <li>A fault that has met no packet, or has delayed by far less than any timeout, explains nothing.
 * <li>A kill or a reset explains an exception, but not a wait, because the other side hears of it.
 * <li>A fault on a minority of the replicas does not explain the exit of another replica.
 * </ul>
 *
 * <p>Nodes can also share objects, so the path of an operation includes all of them. A fault can leave a dead connection in a pool, so the
 * failure of an operation can come at any later time. Times are in virtual nanoseconds.
 */
public final class Excuses {
    /** A delay is far less than a timeout that is this many times as long. */
    static final int FAR = 4;
    /** The assumed length of the timeouts that no wait shows, such as those of scheduled tasks. */
    private static final long UNSEEN_TIMEOUT = TimeUnit.MILLISECONDS.toNanos(400);
    /** An operation that fails sooner has not waited for a timeout. */
    private static final long LEAST_TIMEOUT = TimeUnit.MILLISECONDS.toNanos(5);
    /** A fault that has ended this long ago does not explain an exit. */
    private static final long EXIT_WINDOW = TimeUnit.SECONDS.toNanos(60);
    /** Maximum number of faults that a notice names. */
    private static final int MOST_NAMED = 4;

    private final Clock clock;
    private final FaultHistory faults;
    private Supplier<List<Long>> timeouts = List::of;
    /** The shortest timeout that no wait has shown. */
    private long unseenTimeout = UNSEEN_TIMEOUT;

    /**
     * The faults on the path of a failure, and the reason why they do not explain it.
     *
     * @param reason empty if no fault was in force
     */
    record Unexplained(List<String> faults, String reason) {
        /** Returns the description of a notice about an event, such as {@code the operation add throws}. */
        String describe(String event) {
            if (reason.isEmpty()) {
                return "without a fault, " + event;
            }
            int left = Math.max(0, faults.size() - MOST_NAMED);
            String named = faults.stream().skip(left).collect(Collectors.joining("; ", "[", "]"));
            return "no fault explains that " + event + "\nfaults on its path: "
                    + (faults.isEmpty() ? "none" : named + (left == 0 ? "" : " and " + left + " more")) + "\n" + reason;
        }
    }

    Excuses(Clock clock, FaultHistory faults) {
        this.clock = clock;
        this.faults = faults;
    }

    /** Sets the source of the program's timeouts so far. */
    public void useTimeouts(Supplier<List<Long>> known) {
        timeouts = known;
    }

    /** Returns the longest delay that explains no failure. */
    public long longestMildDelay() {
        return shortestTimeout() / FAR;
    }

    private long shortestTimeout() {
        return timeouts.get().stream().reduce(unseenTimeout, Math::min);
    }

    /** Judges an operation that fails now. If a delay is in progress, the operation's own {@code duration} is taken for a timeout. */
    Optional<Unexplained> ofFailure(long duration) {
        if (faults.impacts().stream().anyMatch(impact -> impact.effect().compareTo(Effect.DELAY) > 0)) {
            return Optional.empty();
        }
        if (duration >= LEAST_TIMEOUT && faults.isDelaying()) {
            unseenTimeout = Math.min(unseenTimeout, duration);
        }
        long timeout = shortestTimeout();
        return faults.impacts().stream().allMatch(impact -> isMild(impact, timeout))
                ? Optional.of(onlyDelays(faults.impacts(), timeout))
                : Optional.empty();
    }

    /** Returns the time until which no fault explains a wait that has begun at {@code start}; at most now. */
    long unexplainedUntil(long start) {
        long timeout = shortestTimeout();
        return since(start).stream().filter(impact -> impact.effect() != Effect.END && !isMild(impact, timeout))
                .mapToLong(impact -> Math.max(start, impact.start)).reduce(clock.now(), Math::min);
    }

    /** Describes the faults of a wait that they do not explain. */
    Unexplained ofWait(long start, long until, String reason) {
        return new Unexplained(names(since(start).stream().filter(impact -> impact.start < until).toList()), reason);
    }

    /** Judges an exit that happens now. {@code replicas} includes the node. */
    Optional<Unexplained> ofExit(String node, List<String> replicas) {
        long timeout = shortestTimeout();
        List<Impact> recent = faults.impacts().stream().filter(each -> each.end > clock.now() - EXIT_WINDOW).toList();
        Set<String> lost = lost(node, replicas, recent.stream().filter(impact -> !isMild(impact, timeout))
                .flatMap(impact -> impact.places().stream()).toList());
        if (lost.contains(node) || !replicas.containsAll(lost) || 2 * lost.size() >= replicas.size()) {
            return Optional.empty();
        }
        return Optional.of(lost.isEmpty() ? onlyDelays(recent, timeout)
                : new Unexplained(names(recent),
                        "they have touched only " + lost + ", and have left it a majority of " + replicas));
    }

    /** Returns the nodes that one node cannot rely on: those with faults, and one end of each link with faults. */
    private static Set<String> lost(String node, List<String> replicas, List<Place> places) {
        Set<String> lost = new LinkedHashSet<>();
        for (Place place : places) {
            if (place.isNode() || place.one().equals(node)) {
                lost.add(place.other());
            } else if (place.other().equals(node)) {
                lost.add(place.one());
            }
        }
        for (Place link : places) {
            if (!lost.contains(link.one()) && !lost.contains(link.other())) {
                lost.add(replicas.contains(link.one()) ? link.one() : link.other());
            }
        }
        return lost;
    }

    private boolean isMild(Impact impact, long timeout) {
        return impact.effect().compareTo(Effect.DELAY) <= 0 && impact.delayAt(clock.now()) <= timeout / FAR;
    }

    private Unexplained onlyDelays(List<Impact> impacts, long timeout) {
        List<String> names = names(impacts);
        long longest = impacts.stream().mapToLong(impact -> impact.delayAt(clock.now())).reduce(0, Math::max);
        return new Unexplained(names, impacts.isEmpty() ? ""
                : names.isEmpty() ? "no fault has met any traffic"
                        : "they have only caused delays of up to " + Durations.text(longest)
                                + ", and no known timeout is under " + Durations.text(timeout));
    }

    private List<Impact> since(long time) {
        return faults.impacts().stream().filter(impact -> impact.reaches(time)).toList();
    }

    private static List<String> names(List<Impact> impacts) {
        return impacts.stream().filter(impact -> impact.effect() != Effect.NONE).map(impact -> impact.fault).distinct()
                .toList();
    }
}

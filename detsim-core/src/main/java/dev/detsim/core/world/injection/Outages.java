package dev.detsim.core.world.injection;

import static java.util.Objects.requireNonNull;

import dev.detsim.Fault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Faults.LongOutages;
import dev.detsim.core.access.WorldAccess.Outage;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.random.Draws;
import dev.detsim.core.schedule.OutageTimes;
import dev.detsim.core.schedule.Throttle;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when random faults include a long outage, and how long it lasts. Only the choice depends on the seed and the time limit. What follows
 * from it depends on the fault alone, so a plan that lists the fault replays. Times are in virtual nanoseconds.
 */
public final class Outages {
    /** An ordinary random fault lasts at most this many times the mean duration. */
    public static final int LONGEST_ORDINARY = 4;
    /** The shortest random fault. */
    public static final long SHORTEST = 20_000_000;

    private static final long LONGEST = TimeUnit.MINUTES.toNanos(10);
    /** Outages take one of this many parts of the time limit. Exponential backoff can take as long again. */
    private static final int PARTS_OF_LIMIT = 3;
    /** The most ordinary faults, roughly, before the first long outage, and between two of them. */
    private static final int FAULTS_BEFORE = 4;
    private static final int FAULTS_BETWEEN = 30;
    private static final long NEVER = Long.MAX_VALUE;

    private final long limit;
    private final Clock clock;
    private final Threads threads;
    private final RunLog log;
    /** Slows down repeated work during outages and recoveries. */
    public final Throttle throttle;
    /** The start of each outage that is in force. */
    private final List<Long> starts = new ArrayList<>();
    /** The current faults; null if they cannot cause an outage. */
    private @Nullable Faults faults;
    private OutageTimes times = new OutageTimes(new Draws(0, ""));
    private long from = NEVER;
    private @Nullable Workload workload;
    private Optional<Outage> latest = Optional.empty();
    private long spent;
    private long addedToLimit;
    private long longest;
    /** The end of the latest long delay. An outage before then is a part of that delay. */
    private long delayedUntil;
    /** How the test can get longer outages; empty if it has never enabled any outage. */
    private String remedy = "";

    private record Workload(SimThread thread, long start, long duration, long recovery) {
    }

    Outages(long limit, Clock clock, Threads threads, RunLog log, Throttle throttle) {
        this.throttle = throttle;
        this.limit = limit;
        this.clock = clock;
        this.threads = threads;
        this.log = log;
    }

    /** Begins a period of faults, of which some can cause an outage. */
    public void start(Faults enabled, Draws own) {
        faults = enabled;
        times = new OutageTimes(own);
        boolean isAskedFor = enabled.longOutages() == LongOutages.ALWAYS;
        from = isAskedFor ? clock.now() + gap(FAULTS_BEFORE) : NEVER;
        remedy = isAskedFor ? "let the faults run longer, raise the time limit, or set Faults.pace"
                : "call Faults.withLongOutages()";
    }

    /** Returns whether the current faults include kills or power failures. */
    public boolean areCrashesEnabled() {
        return faults != null
                && (faults.kinds().contains(FaultKind.KILL) || faults.kinds().contains(FaultKind.POWER_OFF));
    }

    /** Ends the period of faults. */
    public void stop() {
        faults = null;
        workload = null;
        latest = Optional.empty();
        delayedUntil = 0;
        from = NEVER;
    }

    private long gap(int mostFaults) {
        Faults pace = requireNonNull(faults);
        return times.gap(mostFaults * pace.meanQuiet().plus(pace.meanFault()).toNanos());
    }

    /** Allows one long outage early in the workload that the running thread starts now. */
    public void workloadStarts(long duration, long recovery, boolean isDurationSet) {
        throttle.workloadStarts(duration);
        Faults enabled = faults;
        if (enabled != null && (enabled.longOutages() == LongOutages.ALWAYS
                || (enabled.longOutages() == LongOutages.IN_WORKLOADS && !isDurationSet))) {
            workload = new Workload(requireNonNull(threads.running()), clock.now(), duration, recovery);
            from = TestTimeouts.isMeasured() ? NEVER : clock.now() + times.gap(duration / 3);
            latest = latest.filter(outage -> outage.end().toNanos() > clock.now());
            remedy = "raise the test's time limit and timeouts";
        }
    }

    /** Returns the duration of a long outage, if one should begin now. Only some seeds have them, unless {@code isForAnySeed}. */
    public Optional<OutageTimes.Length> due(boolean isForAnySeed) {
        long now = clock.now();
        Workload current = workload;
        if (!(isForAnySeed || times.hasAny()) || now < from
                || (current != null && now > current.start + current.duration * 2 / 3)) {
            return Optional.empty();
        }
        long deadline = Math.min(limit, TestTimeouts.earliest(threads, current != null && current.thread.number != 0));
        long room = deadline - (current == null ? 0 : current.duration + current.recovery);
        long least = ordinary() + 1;
        long most = Math.min(Math.max(LONGEST, 2 * least),
                Math.min((room - (current == null ? now : current.start)) / PARTS_OF_LIMIT,
                        room / PARTS_OF_LIMIT - spent));
        return most <= least ? Optional.empty() : Optional.of(times.length(least, most,
                threads.list().stream().filter(thread -> thread.number != 0)
                        .mapToLong(thread -> thread.deadline() - now)));
    }

    /** Returns whether a workload is running that allows a long outage, in a seed that has none. */
    public boolean isWorkloadWithoutAny() {
        return workload != null && !times.hasAny();
    }

    /** Notes that the seed has chosen this long outage. */
    public void chosen(FaultEvent outage) {
        spent += outage.duration();
        from = workload == null ? outage.end() + gap(FAULTS_BETWEEN) : NEVER;
    }

    /** Returns the longest duration of an ordinary fault. */
    private long ordinary() {
        return ordinary(requireNonNull(faults));
    }

    /** Returns the longest duration of an ordinary fault at some pace. */
    public static long ordinary(Faults pace) {
        return Math.max(SHORTEST, LONGEST_ORDINARY * pace.meanFault().toNanos());
    }

    /** Returns whether the test tolerates long outages now. */
    boolean areAllowed() {
        return workload != null || (faults != null && faults.longOutages() == LongOutages.ALWAYS);
    }

    /** Returns how long a timed fault waits for its effect. A long outage waits no longer than an ordinary fault. */
    public long longestWait(FaultEvent fault) {
        return Math.min(fault.duration(), areAllowed() && fault.isOutage() ? ordinary() : NEVER) / 2;
    }

    /** Records an outage that begins now, until the result is closed. */
    public Fault begins(long duration) {
        Long start = clock.now();
        if (areAllowed() && duration > ordinary() && start >= delayedUntil) {
            extendWorkload(duration);
        }
        starts.add(start);
        return () -> {
            starts.remove(start);
            longest = Math.max(longest, clock.now() - start);
        };
    }

    /** Records a steady delay that begins now. An ordinary one lasts at most as long as two other faults. A longer one counts as a long outage. */
    public void delayBegins(long duration) {
        if (areAllowed() && duration > 2 * ordinary() && extendWorkload(duration)) {
            delayedUntil = clock.now() + duration;
        }
    }

    /** Lets a workload last through a long outage, unless no seed could have chosen one that long. Returns whether it does. */
    private boolean extendWorkload(long duration) {
        if (duration > Math.max(LONGEST, 2 * ordinary() + 2)) {
            return false;
        }
        latest = Optional.of(new Outage(Duration.ofNanos(clock.now()), Duration.ofNanos(clock.now() + duration)));
        throttle.outageStarts(duration);
        // The rest of the test, such as its later episodes, keeps the time that it would have had.
        addedToLimit += workload == null ? 0 : 2 * duration;
        return true;
    }

    /** Raises the time limit by the nanoseconds for which the test has to wait for delayed packets. */
    public void addToLimit(long nanos) {
        addedToLimit += nanos;
    }

    /** Returns the latest long outage of the current faults. */
    public Optional<Outage> latest() {
        return latest;
    }

    /** Returns the run's time limit, plus the time that outages have added to workloads. */
    public long timeLimit() {
        return Math.max(limit, limit + addedToLimit);
    }

    /** Adds the longest outage to the counters, at the end of the run. */
    public void count() {
        if (!remedy.isEmpty()) {
            long nanos = Math.max(longest, starts.isEmpty() ? 0 : clock.now() - starts.getFirst());
            log.count(CounterNames.LONGEST_OUTAGE, TimeUnit.NANOSECONDS.toMillis(nanos));
            log.count(Omission.LONGER_OUTAGES.counter(remedy), 1);
        }
    }
}

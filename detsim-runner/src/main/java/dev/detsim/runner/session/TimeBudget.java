package dev.detsim.runner.session;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.run.Variety;
import dev.detsim.runner.run.Variety.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Divides real time among subjects. All of them first run one seed, which shows their cost and their {@link Variety}. They then run in turn,
 * each with a weighted max-min fair share of the remaining time: a subject that needs less than its share leaves the rest to the others,
 *  including earlier ones.
 *
 * <p>Plain classes have two more rules. The cheapest classes with threads get all of their seeds, as long as they need at most half of the time
 * together. The search of error handling comes last, and has the weight of all classes.
 */
public final class TimeBudget {
    /** The part of the budget by which failure reports may exceed it. */
    private static final double OVERTIME = 0.1;
    /** The part of the remaining time after which no subject gets a second batch ahead of its sweep. */
    private static final double MEASURING = 0.25;
    /** The factor by which class loading is assumed to slow down a first seed, at most. */
    private static final int COLD_FACTOR = 10;
    /** The start-up of a new JVM with its agent, as a multiple of the time that this JVM's first run has spent on warming up. */
    private static final int START_UP_FACTOR = 3;

    /** The factor by which an estimate of the needed time is raised. */
    private static final double MARGIN = 1.5;
    /** The share with which a sweep that never completes still leaves time for its other checks, apart from their runs. */
    private static final Duration LEAST_SHARE = Duration.ofSeconds(10);

    private final LongSupplier clock;
    private final long total;
    private final long overtime;
    private final boolean limitsReports;
    private final Map<Subject, Claim> waiting = new LinkedHashMap<>();
    /** The remaining nanoseconds; negative during the overtime. */
    private long unspent;
    /** The subject that has warmed up this JVM. */
    private Optional<Claim> earliest = Optional.empty();
    private boolean hasStarted;
    /** The expected nanoseconds for all seeds and checks of the subjects so far. */
    private double forAllSeeds;
    /** The same for only a few seeds of each. */
    private double forFewSeeds;
    private Duration longestFirstBatch = Duration.ZERO;
    /** The classes that get all of their seeds, each with the nanoseconds that it may use. */
    private final Map<Subject, Long> preferred = new HashMap<>();
    /** The demand of the search of error handling, until it starts. */
    private Optional<Demand> search = Optional.empty();

    /** A subject that waits for its share. */
    interface Claim {
        /** Runs one more seed on each worker, if the subject needs any. They are cut off soon after the deadline. */
        void runBatch(Deadline deadline);

        FirstSeeds first();

        Variety variety();

        /** Returns whether it has an exhaustive search, all of whose runs differ. */
        boolean hasSearches();

        /** Returns the expected real time of all of its remaining checks; infinite if that is unknown. */
        double neededNanos();
    }

    private record Demand(int weight, double nanos) {
    }

    TimeBudget(Duration whole, LongSupplier clock) {
        this(whole, true, clock);
    }

    /** Creates a budget. Unless it {@code limitsReports}, only {@code detsim.explain} does. */
    TimeBudget(Duration whole, boolean limitsReports, LongSupplier clock) {
        this.limitsReports = limitsReports;
        this.clock = clock;
        unspent = Math.max(0, whole.toNanos());
        total = unspent;
        overtime = (long) (OVERTIME * (double) unspent);
    }

    /**
     * Returns this JVM's part of the time of a whole build. The Maven plugin says how much is spent, how many JVMs are left, and how many there
     * are. A JVM gets at least an equal part, even if earlier ones have exceeded theirs.
     */
    public static Duration partOfBuild(Duration whole, Properties system) {
        var spent = Duration.ofMillis(Long.parseLong(system.getProperty("dev.detsim.hunt.spent", "0")));
        var rest = whole.minus(spent).dividedBy(Long.parseLong(system.getProperty("dev.detsim.hunt.left", "1")));
        return Optional.ofNullable(system.getProperty("dev.detsim.hunt.jvms"))
                .map(jvms -> whole.dividedBy(Long.parseLong(jvms)))
                .filter(equal -> equal.compareTo(rest) > 0).orElse(rest);
    }

    /** Runs the first batch of a subject, even if no time is left. That never uses up the overtime. */
    void add(Subject subject, Claim claim) {
        charge(() -> claim.runBatch(Deadline.NONE));
        unspent = Math.max(0, unspent);
        earliest = earliest.or(() -> Optional.of(claim));
        waiting.put(subject, claim);
    }

    /**
     * Adds the subjects of a survey. That takes at most half of the budget, so that a slow suite still gets more than one seed where it matters.
     *
     * @param searchNanos the expected time of the search of error handling
     */
    void addSurveyed(Map<Subject, Claim> claims, Duration took, double searchNanos) {
        unspent -= Math.min(took.toNanos(), unspent / 2);
        hasStarted = true;
        waiting.putAll(claims);
        earliest = earliest.or(() -> claims.values().stream().findFirst());
        double room = (double) unspent / 2;
        for (var each : claims.entrySet().stream().filter(claim -> !claim.getValue().first().startsNoThread())
                .sorted(Comparator.comparingDouble(claim -> claim.getValue().neededNanos())).toList()) {
            room -= each.getValue().neededNanos();
            if (room >= 0) {
                preferred.put(each.getKey(), (long) (2 * each.getValue().neededNanos()));
            }
        }
        int weight = Math.max(1, claims.values().stream().mapToInt(claim -> levelOf(claim).weight()).sum());
        search = Optional.of(new Demand(weight, 2 * searchNanos)).filter(_ -> searchNanos > 0);
    }

    /** Adds a subject whose seeds have run in the time of another one. */
    void addWaiting(Subject subject, Claim claim) {
        if (total > 0) {
            waiting.put(subject, claim);
        }
    }

    /** Returns the time that is left. */
    Duration unspent() {
        return Duration.ofNanos(Math.max(0, unspent));
    }

    /** Runs the search that spans all subjects. It gets what the subjects that are still waiting do not need, and at least half of the time. */
    void spendOnSearch(Consumer<Deadline> run) {
        search = Optional.empty();
        double needed = waiting.values().stream().mapToDouble(Claim::neededNanos).sum();
        long reserved = (long) Math.min(earliest.isPresent() ? needed : Double.MAX_VALUE, (double) unspent / 2);
        charge(() -> run.accept(Deadline.after(Duration.ofNanos(unspent - reserved), clock)));
    }

    /** Runs a search before all subjects. It gets half of the time, and costs no more whatever it takes. */
    void spendFirst(Consumer<Duration> search) {
        long half = unspent / 2;
        charge(() -> search.accept(Duration.ofNanos(half)));
        unspent = Math.max(half, unspent);
    }

    /** Runs the checks that a subject has postponed, and their reports. */
    void spendLate(Runnable checks) {
        charge(checks);
    }

    /** Runs the checks and reports of a subject. If no subject was added, it gets an equal share with those that are {@code left}. */
    void spend(Subject subject, long left, Consumer<TimeShare> checks) {
        var ahead = timeAhead(subject);
        var claim = Optional.ofNullable(waiting.remove(subject));
        double expected = claim.map(Claim::neededNanos).orElse(0.0);
        long before = unspent;
        var others = earliest.isPresent() ? demandsOf(waiting.values().stream())
                : Collections.nCopies(Math.toIntExact(Math.max(0, left - 1)),
                        new Demand(Level.INTERLEAVINGS.weight(), Double.POSITIVE_INFINITY));
        var least = Duration.ofNanos(Math.min(unspent, Objects.requireNonNullElse(preferred.remove(subject), 0L)));
        Function<Level, Duration> shares = level -> Collections.max(List.of(least, share(level, others)));
        var share = shares.apply(claim.map(TimeBudget::levelOf).orElse(Level.INTERLEAVINGS));
        var byLevel = new EnumMap<Level, Deadline>(Level.class);
        if (earliest.isPresent()) {
            Stream.of(Level.values()).forEach(level -> byLevel.put(level, Deadline.after(shares.apply(level), clock)));
        }
        charge(() -> checks.accept(new TimeShare(Deadline.after(share, clock), limits(others.isEmpty()),
                claim.map(Claim::first).orElse(FirstSeeds.NONE), claim.map(Claim::variety).orElseGet(Variety::new),
                byLevel)));
        var first = claim.map(Claim::first).orElse(FirstSeeds.NONE);
        forAllSeeds += (double) ahead.toNanos() + Math.max(expected, (double) (before - unspent));
        forFewSeeds += (double) ahead.plus(first.detectorTime()).multipliedBy(2).plus(LEAST_SHARE).toNanos();
        longestFirstBatch = Collections.max(List.of(longestFirstBatch, first.coldTime()));
    }

    /** Returns the time for which a subject has run before its turn. The first call runs the second batches of all subjects. */
    Duration timeAhead(Subject subject) {
        if (!hasStarted) {
            hasStarted = true;
            measureWarm();
        }
        return Duration
                .ofNanos(Stream.ofNullable(waiting.get(subject)).flatMap(claim -> claim.first().batches().stream())
                        .mapToLong(SweepResult.Cost::wallNanos).sum());
    }

    /**
     * Estimates the factor by which the budget has to grow so that each subject gets its race detection. That takes either the time for all
     * seeds, or an overtime in which the detector's JVM can start. See {@link TimeShare#allowsNewJvm}.
     */
    double factorForAllChecks() {
        double newJvm = 2.0 * (double) earliest.map(Claim::first).map(TimeBudget::startUp).orElse(Duration.ZERO)
                .plus(longestFirstBatch).toNanos();
        double enough = Math.min(MARGIN * (forAllSeeds + newJvm), forFewSeeds + MARGIN * newJvm / OVERTIME);
        return Math.max(MARGIN, enough / (double) Math.max(1, total));
    }

    /** The reports of one subject leave half of the time to later subjects, which may fail too. */
    private TimeShare.Limits limits(boolean isLast) {
        var latest = Deadline.after(Duration.ofNanos(unspent).plusNanos(overtime), clock);
        return new TimeShare.Limits(true,
                () -> limitsReports ? Deadline.after(latest.share(isLast ? 1 : 2), clock) : Deadline.NONE,
                earliest.map(Claim::first).map(TimeBudget::startUp).orElse(Duration.ZERO));
    }

    private static Duration startUp(FirstSeeds first) {
        return first.coldTime().minus(first.batches().size() > 1 ? first.warmTime() : Duration.ZERO)
                .multipliedBy(START_UP_FACTOR);
    }

    /** A first seed also loads classes, so only a second one shows what further seeds cost. */
    private void measureWarm() {
        double floor = (1 - MEASURING) * (double) unspent;
        for (var claim : waiting.values().stream().sorted(Comparator.comparingInt(each -> -levelOf(each).weight()))
                .toList()) {
            long cold = claim.first().coldTime().toNanos();
            var share =
                    share(levelOf(claim), demandsOf(waiting.values().stream().filter(other -> !other.equals(claim))));
            if ((double) unspent > floor && cold - overtime < unspent && cold / COLD_FACTOR < share.toNanos()) {
                charge(() -> claim.runBatch(Deadline.after(share, clock)));
            }
        }
    }

    /** Returns the demands in the order in which growing shares satisfy them. */
    private List<Demand> demandsOf(Stream<Claim> claims) {
        return Stream
                .concat(claims.map(claim -> new Demand(levelOf(claim).weight(), claim.neededNanos())), search.stream())
                .sorted(Comparator.comparingDouble(demand -> demand.nanos() / demand.weight())).toList();
    }

    private static Level levelOf(Claim claim) {
        return claim.hasSearches() ? Level.INTERLEAVINGS : claim.variety().level();
    }

    private Duration share(Level level, List<Demand> others) {
        double rest = (double) Math.max(0, unspent);
        double weights = level.weight() + others.stream().mapToDouble(Demand::weight).sum();
        for (var other : others) {
            rest -= Math.min(other.nanos(), rest * other.weight() / weights);
            weights -= other.weight();
        }
        return Duration.ofNanos(Math.round(rest));
    }

    private void charge(Runnable work) {
        long start = clock.getAsLong();
        try {
            work.run();
        } finally {
            unspent -= clock.getAsLong() - start;
        }
    }
}

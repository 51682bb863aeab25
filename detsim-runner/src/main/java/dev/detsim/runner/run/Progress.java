package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.run.SlowRuns;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.plan.SweepPlan;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Prints a line now and then while a sweep runs. */
public final class Progress implements Listener {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final long SECOND = 1_000_000_000;
    /** The number of new classes between two lines that shows a start-up. */
    private static final int MANY_CLASSES = 200;

    /** A seed is named once it has run this many times as long as the mean time between two results. */
    private static final int SLOW_FACTOR = 3;

    private final String test;
    private final int planned;
    private final Duration period;
    private final LongSupplier nanos;
    private final PrintStream out;
    private final long began;
    private long printed;
    private int failed;
    private volatile String line;
    private LongSupplier untilDeadline = () -> Long.MAX_VALUE;
    /** The name of the test in its plans; null if slow seeds are not named. */
    private @Nullable String watched;
    private long classes = loadedClasses();
    /** The state when the first seed had ended. Rates are measured from there, so that they leave out the start-up. */
    private Optional<Mark> warm = Optional.empty();

    private record Mark(long time, long seeds, long simulated) {
    }

    /** Progress of a sweep that begins now; a period of zero prints nothing. */
    public Progress(String test, int planned, Duration period, LongSupplier nanos, PrintStream out) {
        this.test = test;
        this.planned = planned;
        this.period = period;
        this.nanos = nanos;
        this.out = out;
        this.began = nanos.getAsLong();
        this.printed = began;
        this.line = counts(0);
    }

    /** Limits the time that is shown as remaining. */
    public void endBy(LongSupplier remainingNanos) {
        untilDeadline = remainingNanos;
    }

    /** Names the slow seeds of this plan that run in this JVM. */
    public void watch(SweepPlan plan) {
        watched = plan.options(0).plan().test();
    }

    /** Where a subject has several tests, the sweep goes on after a failure. */
    @Override
    public void ran(RunResult result) {
        failed += Tally.hasFailed(result) ? 1 : 0;
    }

    @Override
    public void went(Tally tally) {
        var now = nanos.getAsLong();
        var mark = new Mark(now, tally.seeds(), tally.nanos());
        warm = warm.or(() -> Optional.of(mark).filter(_ -> mark.seeds > 0));
        line = counts(mark.seeds) + warm.map(first -> rates(first, mark)).orElseGet(() -> startUp(now))
                + slowSeed(mark);
        if (period.isPositive() && now - printed >= period.toNanos()) {
            printed = now;
            classes = loadedClasses();
            out.println(line);
        }
    }

    /** A line may come a tenth of the period late: rather that than one without the seed that is about to end. */
    @Override
    public Duration patience() {
        if (!period.isPositive()) {
            return NEVER;
        }
        var rest = period.minusNanos(nanos.getAsLong() - printed);
        var least = period.dividedBy(10);
        return rest.compareTo(least) < 0 ? least : rest;
    }

    /** The line that says how far the sweep has come. May be called by any thread. */
    public String line() {
        return line;
    }

    private String counts(long seeds) {
        return "detsim: %s: %s%s".formatted(test,
                planned == Integer.MAX_VALUE ? Figures.count(seeds, "seed") + " so far"
                        : Figures.count(seeds) + " of " + Figures.count(planned, "seed"),
                failed == 0 ? "" : ", %s failed".formatted(Figures.count(failed)));
    }

    /** The first seed is slow anyway as long as it loads classes. */
    private String slowSeed(Mark now) {
        return Optional.ofNullable(watched).flatMap(SlowRuns::of)
                .filter(_ -> now.seeds > 0 || loadedClasses() - classes < MANY_CLASSES)
                .map(run -> slowSeed(run, now.seeds, now.time - began)).orElse("");
    }

    /** Describes a running seed if it is far slower than those that have ended, given the real nanoseconds of the whole sweep. */
    static String slowSeed(SlowRuns.Run run, long ended, long elapsed) {
        long age = run.age().toNanos();
        return ended > 0 && age <= SLOW_FACTOR * (elapsed - age) / ended ? ""
                : "; seed " + run.seed() + describe(run);
    }

    /** Describes the slow run of a search, after a semicolon; empty if the test has none. */
    public static String slowCase(String test) {
        return SlowRuns.of(test).map(run -> "; one case" + describe(run)).orElse("");
    }

    private static String describe(SlowRuns.Run run) {
        return " has run for %s and reached %s of virtual time, and %d%% of its recent work was in thread %s"
                .formatted(roughly(run.age().toNanos()), Figures.seconds(run.nanos()), run.percent(),
                        Plain.line(run.thread()));
    }

    private String startUp(long now) {
        long loaded = loadedClasses() - classes;
        return ", the first has been running for " + roughly(now - began)
                + (loaded < MANY_CLASSES ? ""
                        : " and is loading and instrumenting classes (%s more); later seeds are faster"
                                .formatted(Figures.count(loaded)));
    }

    private String rates(Mark first, Mark last) {
        long seeds = last.seeds - first.seeds;
        long real = last.time - first.time;
        if (seeds == 0) {
            return "";
        }
        long left = Math.min(untilDeadline.getAsLong(), planned == Integer.MAX_VALUE ? Long.MAX_VALUE
                : (long) ((double) real / seeds * (planned - last.seeds)));
        return ", %s, %s s of virtual time per second%s".formatted(
                real / seeds > SECOND ? Figures.perSecond(real / 1e9 / seeds, SECOND) + " s per seed"
                        : Figures.perSecond(seeds, real) + " seeds/s",
                Figures.perSecond((last.simulated - first.simulated) / 1e9, real),
                left == Long.MAX_VALUE || last.seeds == planned ? "" : ", about " + roughly(left) + " left");
    }

    /** Returns a time for a progress line, such as {@code 40 s} or {@code 12 min}. */
    public static String roughly(long nanos) {
        long seconds = Math.max(1, Math.round(nanos / 1e9));
        return seconds < 120 ? seconds + " s" : Figures.count(Math.round(seconds / 60.0)) + " min";
    }

    private static long loadedClasses() {
        return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    }
}

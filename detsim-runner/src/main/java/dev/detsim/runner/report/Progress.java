package dev.detsim.runner.report;

import dev.detsim.RunResult;
import dev.detsim.runner.sweep.Listener;
import dev.detsim.runner.sweep.Tally;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Prints a line now and then while a sweep runs. */
public final class Progress implements Listener {
    private static final Duration NEVER = Duration.ofDays(1);

    private final String test;
    private final int planned;
    private final Duration period;
    private final LongSupplier nanos;
    private final PrintStream out;
    private final long began;
    private long printed;
    private int failed;
    private volatile String line;

    /** Progress of a sweep that begins now; a period of zero prints nothing. */
    public Progress(String test, int planned, Duration period, LongSupplier nanos, PrintStream out) {
        this.test = test;
        this.planned = planned;
        this.period = period;
        this.nanos = nanos;
        this.out = out;
        this.began = nanos.getAsLong();
        this.printed = began;
        this.line = line(0, 0, 0);
    }

    /** Where a subject has several tests, the sweep goes on after a failure. */
    @Override
    public void ran(RunResult result) {
        failed += Tally.hasFailed(result) ? 1 : 0;
    }

    @Override
    public void went(Tally tally) {
        var now = nanos.getAsLong();
        line = line(tally.seeds(), tally.nanos(), now - began);
        if (period.isPositive() && now - printed >= period.toNanos()) {
            printed = now;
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

    private String line(long seeds, long simulated, long real) {
        return "detsim: %s: %s%s, %s seeds/s, %s s of virtual time per second".formatted(test,
                planned == Integer.MAX_VALUE ? Figures.count(seeds, "seed") + " so far"
                        : Figures.count(seeds) + " of " + Figures.count(planned, "seed"),
                failed == 0 ? "" : ", %s failed".formatted(Figures.count(failed)),
                Figures.perSecond(seeds, real),
                Figures.perSecond(simulated / 1e9, real));
    }
}

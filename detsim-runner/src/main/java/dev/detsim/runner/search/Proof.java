package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.runner.run.SweepResult;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.stream.Collectors;

/** What can be said of a change, in words. */
public final class Proof {
    private static final int MOST_SEEDS = 10;
    private static final MathContext UP = new MathContext(2, RoundingMode.CEILING);

    private Proof() {
    }

    /** Of a change that has not mended the seeds that failed before it. */
    public static String failsStill(String test, Before before, SweepResult old) {
        return "detsim: %s: the fix is not verified: %,d of the %,d seeds that failed before still fail: %s".formatted(
                test,
                old.failures().size(), before.failed().size(), seeds(old));
    }

    /** Of one that has, by what so many new seeds show. */
    public static String of(String test, Before before, int seeds, SweepResult now) {
        var ran = now.tally().seeds() + now.all().lost().size();
        var tested = ran - now.tally().aborted();
        var failed = now.failures().size();
        var text = "detsim: %s: %s, %s of %,d new seeds failed%s".formatted(test, earlier(before),
                failed == 0 ? "and none" : "but %,d".formatted(failed), tested,
                failed == 0 ? "" : " (%s)".formatted(seeds(now)));
        // A sweep that ends with its first failing seed says nothing about their share.
        return ran == seeds && tested > 0 && !before.failed().isEmpty()
                ? text + limit(failed, tested) + doubt(before, failed, tested) : text;
    }

    private static String earlier(Before before) {
        return before.failed().isEmpty() ? "the checks that failed before the fix now pass"
                : "%,d of %,d seeds failed before the fix. Those seeds now pass".formatted(before.seeds().failures(),
                        before.seeds().ran());
    }

    private static String limit(long failed, long tested) {
        var most = BigDecimal.valueOf(100 * Chances.mostLeft(failed, tested)).round(UP).stripTrailingZeros();
        return ". The remaining failure rate is at most %s%% (95%% confidence).".formatted(most.toPlainString());
    }

    private static String doubt(Before before, long failed, long tested) {
        var chance = Chances.atMost(failed, tested, (double) before.seeds().failures() / before.seeds().ran());
        return chance <= Chances.RISK ? "" : """

                  This may be luck: the unfixed code would do at least as well in %.0f%% of such sweeps. \
                For a reliable result, use -Ddetsim.seeds=%d""".formatted(100 * chance,
                Chances.enough(before.seeds().failures(), before.seeds().ran()));
    }

    private static String seeds(SweepResult result) {
        var all = result.failures();
        return all.stream().limit(MOST_SEEDS).map(RunResult::seed).map(String::valueOf)
                .collect(Collectors.joining(", ", "", all.size() > MOST_SEEDS ? ", …" : ""));
    }
}

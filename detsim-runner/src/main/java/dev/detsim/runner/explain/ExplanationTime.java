package dev.detsim.runner.explain;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.option.Settings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The CPU time of {@code detsim.explain}, which all explanations of a test run share. It is not thread-safe. */
public final class ExplanationTime {
    /** If the user has set the option, the classification and grouping of plain tests may exceed it by this much in total. */
    private static final Duration OVERTIME = Duration.ofSeconds(20);
    /** Otherwise, each stage that a report cannot do without gets at least this much. */
    private static final Duration LEAST_BY_DEFAULT = Duration.ofMinutes(2);

    private final Duration total;
    private final boolean isSet;
    private long spentNanos;
    private long overtimeNanos;

    /** Creates the time of a test run. */
    public ExplanationTime(Settings.Execution options) {
        total = options.explain();
        isSet = options.isExplainSet();
    }

    /** Returns whether the user has set the time, and therefore expects shrinking to use it. */
    boolean isSet() {
        return isSet;
    }

    /** Returns whether the user has turned experiments off. */
    boolean isOff() {
        return total.isZero();
    }

    /** Returns the latest end of a stage that starts now. */
    Deadline endOf(Stage stage, boolean isPlainTest) {
        var left = Duration.ofNanos(Math.max(0, total.toNanos() - spentNanos));
        if (mayOverrun(stage) || stage == Stage.DETAILS) {
            left = !isSet ? Collections.max(List.of(left, LEAST_BY_DEFAULT))
                    : mayOverrun(stage) && isPlainTest && !isOff() ? left.plus(OVERTIME).minusNanos(overtimeNanos)
                            : left;
        }
        return after(left);
    }

    /** Returns the moment at which experiments have used so much more time. */
    Deadline after(Duration time) {
        return Deadline.after(time, () -> spentNanos);
    }

    void charge(Stage stage, long nanos) {
        spentNanos += nanos;
        overtimeNanos += mayOverrun(stage) ? Math.clamp(spentNanos - total.toNanos(), 0, nanos) : 0;
    }

    private static boolean mayOverrun(Stage stage) {
        return stage == Stage.CLASSIFICATION || stage == Stage.GROUPING;
    }

    /** Returns the reason for a lack of time, with its remedy. */
    String whyOver() {
        return isOff() ? "detsim.explain is 0, which turns off replays in a fresh JVM"
                : "the CPU time budget for replaying failed seeds is used up (raise it with -Ddetsim.explain=%ds)"
                        .formatted(Math.max(Settings.DEFAULT.execution().explain().toSeconds(), 2 * total.toSeconds()));
    }
}

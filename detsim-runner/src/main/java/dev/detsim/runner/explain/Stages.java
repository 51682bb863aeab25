package dev.detsim.runner.explain;

import dev.detsim.core.plan.CutOff;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.explain.StageGap.Reason;
import dev.detsim.runner.explain.shrink.NoResultException;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.TimeShare;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stage that the {@link Experiments} on one finding are in. It gives each stage its time, prints progress, and records why a stage is
 * incomplete.
 *
 * <p>A stage has a limit, at which a running experiment is cut off. It also has a usual time, after which its search starts no more runs.
 */
final class Stages {
    private static final String LATE = "detsim.budget leaves too little time for this report";
    private static final String SPENT = "the CPU time for this report ran out (raise detsim.explain)";
    /** The usual CPU time of a stage. If the user has set {@code detsim.explain}, the input and the trigger are shrunk until their limits. */
    private static final Duration USUAL = Duration.ofSeconds(20);
    /** Shrinking continues after its usual time until it has made this many runs, because a large system needs them. */
    private static final int SHRINKING_RUNS = 250;
    /** The limit of shrinking, unless the user has set {@code detsim.explain}. */
    private static final Duration LONGEST_SHRINKING = Duration.ofSeconds(200);
    /** The percentage of the remaining time that shrinking leaves to later stages. */
    private static final int RESERVED_PERCENT = 40;
    private static final Duration LARGEST_RESERVE = Duration.ofMinutes(1);

    private final Trial trial;
    private final ExplanationTime time;
    private final Deadline realTime;
    private final BooleanSupplier isCanceled;
    private final Map<Stage, Use> uses = new EnumMap<>(Stage.class);
    private final List<StageGap> gaps = new ArrayList<>();
    private Stage stage = Stage.INPUT;
    private Limit limit = new Limit(Deadline.NONE, Deadline.NONE);
    /** All tests of the finding share this limit, for shrinking and for the search for the cause. */
    private @Nullable Limit ofShrinking;
    private Deadline nextLine;

    private record Limit(Deadline cpu, Deadline real) {
        double usedShare() {
            return Math.max(cpu.usedShare(), real.usedShare());
        }
    }

    private record Use(long nanos, long runs) {
    }

    /** Creates the stages of a finding. {@code realTime} is the end that {@code detsim.budget} sets. */
    Stages(Trial trial, ExplanationTime time, Deadline realTime, BooleanSupplier isCanceled) {
        this.trial = trial;
        this.time = time;
        this.realTime = realTime;
        this.isCanceled = isCanceled;
        nextLine = trial.nextProgressLine();
    }

    /** Runs a stage, or a part of it. If that ends early, the gap is recorded, and {@code otherwise} gets its text. */
    <T> T run(Stage next, Supplier<T> body, Function<String, T> otherwise) {
        stage = next;
        limit = limitOf(next);
        try {
            return body.get();
        } catch (NoResultException e) {
            return otherwise.apply(String.valueOf(e.getMessage()));
        } catch (UncheckedIOException e) {
            String problem = "%s (%s)".formatted(e.getMessage(), e.getCause());
            trial.warn("detsim could not explain this failure in full: " + problem);
            return otherwise.apply(note(Reason.ERROR, "detsim failed with " + problem).text());
        } catch (RuntimeException | LinkageError | AssertionError | VirtualMachineError e) {
            trial.warn("detsim could not explain this failure in full. Please report this error in the stage [%s]:"
                    .formatted(next));
            e.printStackTrace(trial.around().console().err());
            return otherwise.apply(note(Reason.ERROR, "detsim failed with " + e).text());
        }
    }

    /** Runs a stage whose result is empty if it ends early. */
    <T> Optional<T> run(Stage next, Supplier<Optional<T>> body) {
        return run(next, body, _ -> Optional.empty());
    }

    /** Lets the rest of the current stage use the time of later stages. */
    void useReserve() {
        limit = limitOf(Stage.DETAILS);
    }

    private Limit limitOf(Stage next) {
        var cpu = time.endOf(next, trial.subject().isOrdinary());
        return switch (next) {
            case INPUT -> new Limit(cpu.reserving(cpu.share(2)), realTime.reserving(realTime.share(2)));
            case COMPARISON -> new Limit(cpu.reserving(cpu.share(5).multipliedBy(4)),
                    realTime.reserving(realTime.share(5).multipliedBy(4)));
            case SHRINKING, CAUSE -> shrinkingLimit();
            case REPLAY, CLASSIFICATION, GROUPING, DETAILS -> new Limit(cpu, realTime.reserving(Duration.ZERO));
        };
    }

    private Limit shrinkingLimit() {
        if (ofShrinking == null) {
            var cpu = withReserve(time.endOf(Stage.SHRINKING, false));
            ofShrinking = new Limit(
                    time.isSet() ? cpu : time.after(Collections.min(List.of(cpu.remaining(), LONGEST_SHRINKING))),
                    withReserve(realTime));
        }
        return ofShrinking;
    }

    private static Deadline withReserve(Deadline end) {
        return end.reserving(Collections.min(List.of(end.share(100).multipliedBy(RESERVED_PERCENT), LARGEST_RESERVE)));
    }

    /** Returns the share of the current stage's usual time that is used; 1 or more if its search has to stop. */
    double usedShare() {
        return hasEnded() ? 1 : Math.max(ownLimit().usedShare(), shareOfUsualTime());
    }

    private Limit ownLimit() {
        return isShrinking() ? shrinkingLimit() : limit;
    }

    private double shareOfUsualTime() {
        double ofTime =
                time.isSet() && (stage == Stage.INPUT || isShrinking()) ? 0 : (double) use().nanos() / USUAL.toNanos();
        return isShrinking() ? Math.min(ofTime, (double) use().runs() / SHRINKING_RUNS) : ofTime;
    }

    Stage current() {
        return stage;
    }

    private boolean hasEnded() {
        return isCanceled.getAsBoolean() || Thread.currentThread().isInterrupted();
    }

    private boolean isShrinking() {
        return stage == Stage.SHRINKING || stage == Stage.CAUSE;
    }

    private Use use() {
        return uses.getOrDefault(isShrinking() ? Stage.SHRINKING : stage, new Use(0, 0));
    }

    /** Returns the time until the limit, which may be negative. Throws a {@link NoResultException} if the test run was canceled. */
    synchronized CutOff timeLeft() {
        if (hasEnded()) {
            throw noResult("the test run was canceled");
        }
        return new CutOff(limit.cpu().remaining(), limit.real().remaining());
    }

    /** Returns the time until the limit, or throws a {@link NoResultException} if none is left. */
    synchronized CutOff requireTime() {
        var left = timeLeft();
        if (limit.usedShare() >= 1) {
            throw outOfTime();
        }
        return left;
    }

    /** Throws a {@link NoResultException} if a new JVM would not finish a run in time. */
    synchronized void requireTimeForNewJvm(TimeShare share) {
        var _ = requireTime();
        if (!share.allowsNewJvm(realTime)) {
            throw new NoResultException(note(Reason.OUT_OF_BUDGET, LATE).text());
        }
    }

    /** Counts a run and its CPU time. */
    synchronized void charge(long nanos) {
        time.charge(stage, nanos);
        uses.put(isShrinking() ? Stage.SHRINKING : stage, new Use(use().nanos() + nanos, use().runs() + 1));
        if (nextLine.isOver()) {
            nextLine = trial.nextProgressLine();
            trial.say("still %s, after %s and %d s of CPU time".formatted(
                    isShrinking() ? "shrinking" : "in the stage [" + stage + "]", Figures.count(use().runs(), "run"),
                    Duration.ofNanos(use().nanos()).toSeconds()));
        }
    }

    /** Records that the current stage has run out of time, and returns the exception that ends it. */
    synchronized NoResultException outOfTime() {
        double real = ownLimit().real().usedShare();
        boolean isLate = real > ownLimit().cpu().usedShare() && real >= Math.min(1, shareOfUsualTime());
        return new NoResultException(
                (isLate ? note(Reason.OUT_OF_BUDGET, LATE)
                        : note(Reason.OUT_OF_TIME, stage == Stage.REPLAY ? time.whyOver() : SPENT)).text());
    }

    /** Records that a search of the current stage has lacked runs. Unless the stage has another gap, the reason is its time. */
    void noteUnfinished() {
        if (hasEnded()) {
            var _ = noResult("the test run was canceled");
        } else if (gaps.stream().noneMatch(gap -> gap.stage() == stage) || usedShare() >= 1) {
            var _ = outOfTime();
        }
    }

    /** Records that an experiment has no result, and returns the exception that says so. */
    synchronized NoResultException noResult(String reason) {
        return new NoResultException(note(Reason.NO_RESULT, reason).text());
    }

    private StageGap note(Reason reason, String text) {
        var gap = new StageGap(stage, reason, text);
        add(gap);
        return gap;
    }

    /** Records a gap, unless its stage has one for the same kind of reason. */
    void add(StageGap gap) {
        if (gaps.stream().noneMatch(known -> known.stage() == gap.stage() && known.reason() == gap.reason())) {
            gaps.add(gap);
        }
    }

    /** Returns the gaps of the current test. Those of the input and the replay also belong to later tests. */
    List<StageGap> takeGaps() {
        var taken = List.copyOf(gaps);
        gaps.removeIf(gap -> gap.stage() != Stage.INPUT && gap.stage() != Stage.REPLAY);
        return taken;
    }
}

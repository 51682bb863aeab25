package dev.detsim.runner.run;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.command.Commands;
import dev.detsim.core.plan.Limit;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Decides whether a test needs a refused call, or makes it only on its way to a failure, which a run without simulation would most likely hide.
 * A test that passes in no other run needs the call. Any other test has failed in these cases:
 *
 * <ul>
 * <li>Its code can only throw after the call.
 * <li>It fails by itself in a run that {@linkplain Limit#REFUSED_CALLS continues after the call}.
 * <li>The test cannot continue, and only a preemption or a delay leads to the call. Nothing then shows that the interleaving is harmless.
 * </ul>
 *
 * <p>No budget cuts these runs off. This class is thread-safe.
 */
final class RefusalExperiment {
    /** Number of seeds that get the chance to pass without the call. Every test that needs a fallback pays for them. */
    private static final int FEW_SEEDS = 3;
    /** The same number for a call after which the code can only throw. */
    private static final int MANY_SEEDS = 20;
    /** A message that shows the output of a stand-in as a value, and not as a remark. */
    private static final Pattern CHECKED_OUTPUT =
            Pattern.compile("[<\\[\"']" + Pattern.quote(Commands.STAND_IN_OUTPUT), Pattern.CASE_INSENSITIVE);
    /** The exceptions of a test that misses the files or the server of the real program. */
    private static final Pattern OF_IO = Pattern.compile("java\\.(io|nio|net)\\..*");

    private final Subject subject;
    private final LongFunction<RunOptions> seeds;
    private final Function<RunOptions, RunResult> runner;
    private final Map<RunOptions, Set<String>> passingTests = new ConcurrentHashMap<>();

    RefusalExperiment(Subject subject, LongFunction<RunOptions> seeds, Function<RunOptions, RunResult> runner) {
        this.subject = subject;
        this.seeds = seeds;
        this.runner = runner;
    }

    /** Returns whether a test was failing when the run with these options refused its call. */
    boolean wasFailing(RunOptions options, String test, EscapeError refusal, boolean hasPassed) {
        long seed = options.seed();
        if (FailurePaths.leadsToFailure(subject.type().getClassLoader(), refusal.getStackTrace())) {
            return hasPassed || passesNear(test, seed, MANY_SEEDS);
        } else if (!hasPassed && !passesNear(test, seed)) {
            return false;
        }
        var continued = runner.apply(options.lifting(List.of(Limit.REFUSED_CALLS)));
        var failure = Optional.ofNullable(continued.tests().get(test)).flatMap(RunResult.Verdict::failure);
        if (failure.filter(this::isRefusal).isPresent()) {
            return options.plan().faults().orElse(List.of()).isEmpty() && passesUndisturbed(test, seed);
        }
        return failure.filter(RefusalExperiment::isOwn).isPresent();
    }

    /** Returns whether a test passes in the undisturbed run of a seed, or in one of the next few seeds. */
    boolean passesNear(String test, long seed) {
        return passesNear(test, seed, FEW_SEEDS);
    }

    private boolean passesNear(String test, long seed, int count) {
        return passesUndisturbed(test, seed)
                || LongStream.rangeClosed(1, count).anyMatch(distance -> passes(test, seeds.apply(seed + distance)));
    }

    private boolean passesUndisturbed(String test, long seed) {
        return passes(test, UndisturbedRun.of(seeds.apply(seed)));
    }

    private boolean passes(String test, RunOptions options) {
        return passingTests.computeIfAbsent(options, _ -> {
            var run = runner.apply(options);
            return run.tests().keySet().stream().filter(id -> run.of(id).passed()).collect(Collectors.toSet());
        }).contains(test);
    }

    private boolean isRefusal(Throwable thrown) {
        return CauseChain.of(thrown).anyMatch(each -> Refusals.reason(subject, each).isPresent()
                || StatedFailure.typeOf(each).equals(EscapeError.class.getName()));
    }

    /** A test that waits in vain, misses a file or checks the output may only lack the real program. */
    private static boolean isOwn(Throwable thrown) {
        return !StatedFailure.isAssumption(thrown) && CauseChain.of(thrown).noneMatch(each -> {
            var kind = FailureKind.of(each);
            return kind.isHang() || kind == FailureKind.STUCK || kind == FailureKind.TIMEOUT
                    || OF_IO.matcher(StatedFailure.typeOf(each)).matches()
                    || CHECKED_OUTPUT.matcher(each.toString()).find();
        });
    }
}

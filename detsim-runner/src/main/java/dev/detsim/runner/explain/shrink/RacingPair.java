package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ThreadStack;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two accesses whose order decides whether a run fails.
 *
 * @param first   the thread that makes its access first in the failing run
 * @param second  the thread that is stopped before its access until then
 * @param failing the plan of that run
 * @param passing the same plan, in which the second thread resumes just before the first one's access; it does not have the failure
 * @param classes the classes that run around the two accesses
 */
public record RacingPair(ThreadStack first, ThreadStack second, RunPlan failing, RunPlan passing,
        List<String> classes) {
    /** Returns whether every access of the project was a scheduling point, so that other seeds find the same two accesses. */
    public boolean isExact() {
        return failing.threads().switches().filter(rates -> rates.accesses() == 0 && rates.plain() && !rates.coarse())
                .isPresent();
    }

    /** Returns the methods in which the two threads are, in a fixed order. */
    public List<String> methods() {
        return Stream.of(first, second).flatMap(stack -> stack.telling().stream().limit(1))
                .map(frame -> Location.brief(frame).replaceFirst("\\(.*", "")).distinct().sorted().toList();
    }
}

package dev.detsim.core.plan;

import dev.detsim.core.trace.Survey;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The disk states that a plan names for its first power failures, in the option {@code diskstates}. A state is a list of the choices of the
 * disk model, such as {@code 3.0.1}. Missing choices are 0, which loses the most.
 */
public final class DiskStates {
    static final String EXPECTED = "numbers separated by dots for each power failure, such as 3.0.1 or 3.0.1,2";

    private DiskStates() {
    }

    static boolean isValid(String text) {
        return Stream.of(text.split("[.,]", -1)).allMatch(number -> number.matches("\\d{1,9}"));
    }

    /** Returns the states that a plan names. */
    public static List<String> of(RunPlan plan) {
        return plan.settings().get(PlanSettings.Option.DISKSTATES).map(text -> List.of(text.split(",")))
                .orElse(List.of());
    }

    /** Returns a copy of a plan that names the states which these power failures of its run have left. */
    public static RunPlan named(RunPlan plan, List<Survey.PowerFailure> failures) {
        return with(plan, failures.stream().map(Survey.PowerFailure::state));
    }

    /** Returns the plans that repeat a run up to one of its power failures, and leave another state there. */
    public static Stream<RunPlan> alternatives(RunPlan plan, List<Survey.PowerFailure> failures) {
        return IntStream.range(0, failures.size()).boxed().flatMap(index -> failures.get(index).others().stream()
                .map(other -> with(plan, Stream.concat(failures.stream().limit(index).map(Survey.PowerFailure::state),
                        Stream.of(other)))));
    }

    private static RunPlan with(RunPlan plan, Stream<String> states) {
        return plan.with(plan.settings().with(PlanSettings.Option.DISKSTATES, states.collect(Collectors.joining(","))));
    }
}

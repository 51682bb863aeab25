package dev.detsim.core.trace;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a run has recorded for the search of error handling.
 *
 * @param sites     the call stacks of the main code's I/O; empty in a run with an error
 * @param costs     the steps and I/O calls of each test, by its ID
 * @param usual     the keys of what a run without an error shows, such as its leaks, exceptions and side effects
 * @param outputs   the directories and jars of the main classes that have made those calls
 * @param opaque    the calls of the main code whose side effects are not compared
 * @param injection what became of the plan's error; empty if it was not injected
 */
public record HandlingSurvey(List<Site> sites, Map<String, Long> costs, List<String> usual, List<String> outputs,
        List<String> opaque, Optional<Injection> injection) {
    /** The survey of a run that belongs to no such search. */
    public static final HandlingSurvey NONE =
            new HandlingSurvey(List.of(), Map.of(), List.of(), List.of(), List.of(), Optional.empty());

    /**
     * A distinct call stack, up to the test's own code.
     *
     * @param id      a hash of the call and the stack, which is the same in every JVM
     * @param place   the innermost frame of the main code
     * @param isInBackground whether a background thread makes the call, so that a fault may stop its work
     * @param numbers a sample of its calls, each as its number among the calls with the same name in the same method
     * @param effects the expected side effects for each of these calls, as a plan has them
     * @param tests   the IDs of the tests and containers that have reached it
     */
    public record Site(long id, SystemCall call, StackTraceElement place, boolean isInBackground, List<Integer> numbers,
            List<String> effects,
            List<String> tests) {
    }

    /**
     * The effects of an injected error.
     *
     * @param isRepeated whether a later call would have failed too if the error had lasted
     * @param isAbsorbed whether the test has passed without getting the error, or a background thread has kept it, so that a stricter test may show more
     * @param handlers   the first line of each handler of the main code that has caught an I/O error
     */
    public record Injection(boolean isRepeated, boolean isAbsorbed, List<StackTraceElement> handlers,
            List<HandlingBug> bugs) {
    }
}

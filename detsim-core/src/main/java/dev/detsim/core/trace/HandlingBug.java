package dev.detsim.core.trace;

import java.util.Comparator;
import java.util.List;

/**
 * What an oracle has found in one run with an injected error.
 *
 * @param isFailure whether the evidence is good enough to fail a build
 * @param place    the line of the main code that most likely needs the fix
 * @param cause    the {@linkplain CallError#noun kind} of the injected fault
 * @param isOfClass whether all such findings in its class are one, because they follow from one design
 * @param details  the lines about the failed call, its handler and the state afterwards
 */
public record HandlingBug(HandlingOracle oracle, boolean isFailure, StackTraceElement place, String cause,
        boolean isOfClass, List<String> details) {
    /** Orders bugs by their severity, the worst first. */
    public static final Comparator<HandlingBug> WORST_FIRST =
            Comparator.comparing((HandlingBug bug) -> !bug.isFailure).thenComparing(HandlingBug::oracle)
                    .thenComparing(bug -> !bug.cause.equals(CallError.IO_ERROR));

    /** Returns the class and the method of its place. */
    public String method() {
        return Location.method(place);
    }

    /** Returns a text that is equal for all occurrences of the bug, and for overloads of its method. */
    public String identity() {
        // Whether the caller learns of a missing effect depends on the call that fails.
        HandlingOracle group = oracle == HandlingOracle.ACKNOWLEDGED ? HandlingOracle.PARTIAL : oracle;
        if (isOfClass) {
            return place.getClassName().replaceFirst("\\$.*", "") + " "
                    + (oracle == HandlingOracle.SILENCE ? HandlingOracle.RESULT : oracle).word();
        }
        return method() + (oracle.isOfMethod() ? " " + group.word() : ":" + place.getLineNumber());
    }

    /** Returns the headline of its oracle, for its kind of fault. */
    public String headline() {
        return cause.equals(CallError.IO_ERROR) ? oracle.headline()
                : oracle.headline().replace(" that the caller never got", "").replace(CallError.IO_ERROR, cause);
    }

    /** Returns its headline and its details. */
    public String message() {
        return headline() + "\n" + String.join("\n", details);
    }
}

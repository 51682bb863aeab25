package dev.detsim.core.plan;

import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.SystemCall;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The error of a case in the search of error handling, as in {@code write 2 in com.example.Log.append with ENOSPC once}. It has no line
 * number, so it still names its call after most edits.
 * The error can be any {@link CallError} that {@linkplain #suits suits} the call. Besides system calls, the call can
 * be {@code lookup}, {@code wait}, {@code deadline}, {@code callback} or {@code jdbc}.
 *
 * @param call   the name of the system call
 * @param number the position of the call among those with that name in that method, from 1
 * @param method the innermost method of the main code
 * @param isOnce whether only this call fails. Otherwise, its retries fail too
 */
public record MainCallError(String call, int number, String method, CallError error, boolean isOnce) {
    /** The value of the plan option in a run that only lists the calls. */
    public static final String NONE = "none";
    static final String EXPECTED =
            NONE + ", or a call and its error, such as write 2 in com.example.Log.append with ENOSPC once";

    private static final Pattern TEXT = Pattern.compile("([a-z]+) ([1-9]\\d{0,8}) in (\\S.*) with ([A-Z_]+)( once)?");

    /** Parses the text of {@link #toString}; empty if it is malformed, or if no such call can have the error. */
    public static Optional<MainCallError> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Stream.of(CallError.values()).filter(error -> error.name().equals(parts.group(4))).findFirst()
                .map(error -> new MainCallError(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3),
                        error, parts.group(5) != null))
                .filter(parsed -> Stream.of(SystemCall.values()).anyMatch(parsed::suits));
    }

    /** Returns whether a call can have it. Only the errors of Linux that all searches inject can last. */
    public boolean suits(SystemCall made) {
        return made.word().equals(call) && (made.errors().contains(error)
                || (isOnce && (made.faults().contains(error) || error == CallError.NOTHING)));
    }

    /** Returns the same call without a fault. */
    public MainCallError control() {
        return new MainCallError(call, number, method, CallError.NOTHING, true);
    }

    /** Returns its fault for a system call; empty unless it is one of that call's errors of Linux. */
    public Optional<CallFault> faultOf(SystemCall made) {
        return CallFault.errorsOf(made).stream()
                .filter(fault -> fault.isOnce() == isOnce && fault.error().equals(Optional.of(error))).findFirst();
    }

    @Override
    public String toString() {
        return call + " " + number + " in " + method + " with " + error + (isOnce ? " once" : "");
    }
}

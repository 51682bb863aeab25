package dev.detsim.core.plan;

import dev.detsim.FaultKind;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.SystemCall;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fault of a single system call: a stall of its thread, or an error. Its {@link FaultEvent} has the kind by which a test rules it out.
 *
 * @param error  empty for a stall
 * @param isOnce whether only this call gets the error. Otherwise, its retries get it too
 */
public record CallFault(FaultKind kind, Optional<CallError> error, boolean isOnce) {
    /** The stall of one thread. */
    public static final CallFault STALL = new CallFault(FaultKind.PAUSE, Optional.empty(), true);
    private static final List<CallFault> ALL = Stream.concat(Stream.of(STALL),
            Stream.of(SystemCall.values()).flatMap(call -> errorsOf(call).stream())).distinct().toList();

    /** Returns the errors that a call can get, each of them once and lasting. */
    public static List<CallFault> errorsOf(SystemCall call) {
        return call.errors().stream().flatMap(error -> Stream.of(true, false)
                .map(isOnce -> new CallFault(call.isOfDisk() ? FaultKind.DISK_ERROR : FaultKind.RESET,
                        Optional.of(error), isOnce)))
                .toList();
    }

    /** Returns the names that such faults have in plans. */
    static List<String> names() {
        return ALL.stream().map(CallFault::name).distinct().toList();
    }

    /** Returns the fault with one of the {@link #names}, and with the words after the duration in its line. */
    static CallFault parse(String name, String ending) {
        var named = ALL.stream().filter(fault -> fault.name().equals(name)).toList();
        return named.stream().filter(fault -> fault.ending().strip().equals(ending)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the line of %s ends in [%s]: expected %s".formatted(
                        name,
                        EditedText.excerpt(ending), named.contains(STALL) ? "nothing after its duration"
                                : "[with ERROR] or [with ERROR once], where ERROR is one of "
                                        + named.stream().flatMap(fault -> fault.error.stream()).distinct().toList())));
    }

    /** Returns its name in plans and counters. */
    public String name() {
        return error.isEmpty() ? "thread-stall" : kind == FaultKind.DISK_ERROR ? "file-error" : "socket-error";
    }

    /** Returns the end of its line in a plan. */
    String ending() {
        return error.map(own -> " with " + own + (isOnce ? " once" : "")).orElse("");
    }

    /** Returns whether a system call can get this error. */
    public boolean suits(SystemCall call) {
        return error.filter(call.errors()::contains).isPresent() && call.isOfDisk() == (kind == FaultKind.DISK_ERROR);
    }

    /** Returns its name in a sentence, such as {@code lasting EIO}. */
    public String noun() {
        return error.map(own -> (isOnce ? "single " : "lasting ") + own).orElse("thread stall");
    }

    /** Returns the sentence for a report. */
    String description(String node, String duration) {
        return error.map(own -> isOnce ? "one call of " + node + " fails with " + own.text()
                : "a call of " + node + " and its retries fail with " + own.text() + " for " + duration)
                .orElse("one thread of " + node + " stalls for " + duration);
    }
}

package dev.detsim.core.world.handling;

import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.world.symptoms.Exceptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what the oracles find in one run, and words it. */
final class Verdicts {
    /** Number of frames that a line shows. */
    private static final int SHOWN = 4;
    private static final int LONGEST_MESSAGE = 160;

    private final ErrorPath error;
    private final Set<String> usual;
    private final List<HandlingBug> bugs;

    /** Creates an empty list. {@code usual} has the {@linkplain #hash hashes} of what the test shows without an error too. */
    Verdicts(ErrorPath error, Set<String> usual) {
        this(error, usual, new ArrayList<>());
    }

    private Verdicts(ErrorPath error, Set<String> usual, List<HandlingBug> bugs) {
        this.error = error;
        this.usual = usual;
        this.bugs = bugs;
    }

    /** Returns a view that adds the bugs of another failed call to the same list. */
    Verdicts of(ErrorPath other) {
        return new Verdicts(other, usual, bugs);
    }

    /** Returns the short form of a key, for plans. */
    static String hash(String key) {
        return HexFormat.of().toHexDigits((int) Draws.key(0, key));
    }

    /** Returns whether the test shows something without an error too. */
    boolean isUsual(String key) {
        return usual.contains(hash(key));
    }

    /** Adds a bug, with a description of the state after the error. */
    void add(HandlingOracle oracle, boolean isFailure, StackTraceElement place, String after) {
        add(oracle, isFailure, place, List.of(after));
    }

    /** Does the same with a description of several lines. */
    void add(HandlingOracle oracle, boolean isFailure, StackTraceElement place, List<String> after) {
        var details = new ArrayList<>(List.of("place:   " + Location.brief(place), "fault:   " + fault(),
                "         " + frames(), "handled: " + handlers(), "after:   " + after.getFirst()));
        after.stream().skip(1).forEach(line -> details.add("         " + line));
        // A cache that drops an entry after an error does so in each of its handlers.
        boolean isOfClass =
                oracle == HandlingOracle.LEFTOVER
                        || ((oracle == HandlingOracle.RESULT || oracle == HandlingOracle.SILENCE)
                                && error.absorber().isPresent());
        bugs.add(new HandlingBug(oracle, isFailure && canFail(), place, error.planned.error().noun(),
                isOfClass, List.copyOf(details)));
    }

    /** Too few findings of the other faults have been judged to let them fail a build. */
    private boolean canFail() {
        return error.call.errors().contains(error.planned.error());
    }

    /** Returns all bugs, the worst first. */
    List<HandlingBug> all() {
        return bugs.stream().sorted(HandlingBug.WORST_FIRST).toList();
    }

    /** Returns the distinct bugs. A notice is left out after a failure, whose consequence it may be. */
    List<HandlingBug> bugs() {
        var sorted = all();
        var identities = new HashSet<String>();
        // The end of a listener or a thread leaves everything behind that it had open.
        boolean hasEnded = sorted.stream().limit(1).anyMatch(
                worst -> worst.oracle() == HandlingOracle.LISTENER || worst.oracle() == HandlingOracle.THREAD);
        return sorted.stream().filter(bug -> (identities.isEmpty() || (isIndependent(bug) && !hasEnded))
                && identities.add(bug.identity())).toList();
    }

    private static boolean isIndependent(HandlingBug bug) {
        return bug.isFailure() || bug.oracle() == HandlingOracle.LEAK || bug.oracle() == HandlingOracle.LEFTOVER;
    }

    private String fault() {
        CallError fault = error.planned.error();
        String subject = switch (error.call) {
            case CALLBACK -> error.subject.replaceFirst(".*\\.(?=.*\\.)", "");
            case SystemCall call when call.isOfDisk() -> "[" + error.subject.replaceAll("[^> ][^>]*/(?=.)|/", "") + "]";
            default -> error.subject;
        };
        String effect = !fault.noun().equals(CallError.IO_ERROR) ? ": " + fault.message()
                : (error.planned.isOnce() ? " fails once with " : " and its retries fail with ") + fault.text();
        return String.format(Locale.ROOT, "%s%s, at %.9fs", (error.call.word() + " " + subject).strip(), effect,
                error.nanos / 1e9);
    }

    private String frames() {
        String call = error.stack.jdkCall().isEmpty() ? "" : "in " + error.stack.jdkCall() + " ";
        return call + (error.stack.own().isEmpty() ? "in a library's thread, which works for " : "at ")
                + frames(error.stack.main());
    }

    /** Returns the innermost frames, and the outermost one. */
    static String frames(List<StackTraceElement> frames) {
        var shown = frames.stream().map(Location::brief).distinct().toList();
        return String.join(" < ", shown.size() <= SHOWN ? shown
                : Stream.concat(shown.stream().limit(SHOWN - 1), Stream.of("…", shown.getLast())).toList());
    }

    private String handlers() {
        String passed = error.handlers.stream().skip(Math.max(0, error.handlers.size() - SHOWN + 1))
                .map(handler -> handler.keyword() + " at " + Location.brief(handler.frame))
                .collect(Collectors.joining(", then "));
        String end;
        if (error.isInFuture) {
            end = error.hasReachedTest || error.hasReachedOtherThread
                    ? "; another thread gets the exception from a future"
                    : "; the exception ends a task whose future is not read";
        } else if (error.isUncaught) {
            end = "; the exception ends the thread or task";
        } else if (error.hasReachedCaller()) {
            end = "; the caller gets the exception";
        } else if (error.hasReachedCallback) {
            end = "; a callback gets the exception";
        } else if (error.hasReachedFramework) {
            end = "; the framework gets the exception";
        } else {
            end = error.isLogged ? "; the error is only logged" : "";
        }
        if (passed.isEmpty() && (error.isUncaught || error.hasReachedTest || error.hasReachedFramework)) {
            return "by no catch or finally of the main code" + end;
        } else if (passed.isEmpty() && !error.planned.error().isThrown()) {
            return "no exception reaches a handler of the main code" + end;
        } else if (passed.isEmpty()) {
            boolean isShort = error.call == SystemCall.APPEND && error.stack.jdkCall().contains("Channel");
            return (isShort ? "the full disk accepts only a part of the write, and the call returns that count"
                    : "no exception reaches the main code; the call returns null or false, or a library catches it")
                    + end;
        }
        return passed + end;
    }

    /** Returns an exception in one line. */
    static String describe(Throwable thrown) {
        String message = Exceptions.exactly(thrown).message().replaceAll("\\s+", " ").strip();
        return thrown.getClass().getSimpleName() + (message.isEmpty() ? "" : ": ")
                + (message.length() > LONGEST_MESSAGE ? message.substring(0, LONGEST_MESSAGE) + " …" : message);
    }
}

package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.sweep.FailureKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes a {@link FailureKey}.
 *
 * @param isTestCode tells whether the class with this name belongs to the tests
 */
record FailureKeys(Predicate<String> isTestCode) {
    /** The innermost frame may be in a helper such as {@code checkState}, so its caller counts too. */
    static final int INNERMOST_FRAMES = 2;
    /** Maximum number of exceptions of a chain that identify a failure. Baseline entries depend on it. */
    private static final int MOST_CAUSES = 16;
    /** Maximum number of characters of a message in which brackets are matched. */
    private static final int MOST_CHARACTERS = 10_000;
    /** A comparison between two words. After a colon, the bracket opens a value that begins with a space. */
    private static final Pattern COMPARISON = Pattern.compile("(?<=[^:\\s] )<(?=[<=>]? )");
    private static final String OPENING = "<[{";
    private static final String CLOSING = ">]}";

    /** Returns an exception, followed by its causes. */
    static Stream<Throwable> chain(Throwable thrown) {
        return CauseChain.first(thrown, MOST_CAUSES);
    }

    FailureKey of(Throwable thrown) {
        return of(thrown, chain(thrown).skip(1).reduce((_, root) -> root).map(root -> of(root, Optional.empty())));
    }

    private FailureKey of(Throwable thrown, Optional<FailureKey> cause) {
        return new FailureKey(StatedFailure.typeOf(thrown), lines(thrown),
                patternOf(thrown), cause);
    }

    static String patternOf(Throwable thrown) {
        return StatedFailure.patternOf(thrown, FailureKeys::withoutFalseBrackets);
    }

    /** Where a run is when its time ends is a matter of chance. The further frames of a deadlock are those of other threads. */
    private List<String> lines(Throwable thrown) {
        var kind = FailureKind.of(thrown);
        var innermost = ProgramFrames.withCauses(thrown).limit(kind == FailureKind.TIME_LIMIT ? 0 : 1);
        return Stream.concat(innermost, kind.isHang() ? Stream.empty() : callers(thrown)).map(Location::original)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .distinct().toList();
    }

    /** Leaves out the paths between the test and the innermost frames, and generated code, whose names differ between JVMs. */
    private Stream<StackTraceElement> callers(Throwable thrown) {
        var frames = ProgramFrames.of(thrown).filter(frame -> frame.getLineNumber() > 0 && Location.isShown(frame))
                .map(Location::original).toList();
        return Stream.concat(frames.stream().limit(INNERMOST_FRAMES),
                frames.stream().filter(frame -> isTestCode.test(frame.getClassName())));
    }

    /** Replaces the brackets that open no value, as in {@code stock < 0}. A pattern would drop all words after them. */
    private static String withoutFalseBrackets(String message) {
        var text = new StringBuilder(
                COMPARISON.matcher(message.substring(0, Math.min(message.length(), MOST_CHARACTERS))).replaceAll("("));
        var unclosed = new ArrayDeque<Integer>();
        for (int index = 0; index < text.length(); index++) {
            if (OPENING.indexOf(text.charAt(index)) >= 0) {
                unclosed.push(index);
            } else if (CLOSING.indexOf(text.charAt(index)) >= 0 && index > 0 && text.charAt(index - 1) != '-') {
                unclosed.poll();
            }
        }
        // A long value may close after the part that was read.
        if (message.length() <= MOST_CHARACTERS) {
            unclosed.forEach(index -> text.setCharAt(index, '('));
        }
        return text.toString();
    }
}

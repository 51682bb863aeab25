package dev.detsim.runner.finding;

import dev.detsim.agent.OwnClasses;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.common.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the user's own code among the frames of libraries.
 *
 * @param isOwnClass tells by its name whether a class belongs to the project
 */
public record OwnFrames(Predicate<String> isOwnClass) {
    /** Returns the finder for the project of a test. */
    public static OwnFrames of(Subject test) {
        return new OwnFrames(name -> {
            try {
                return OwnClasses
                        .contain(Class.forName(name, false, test.type().getClassLoader()).getProtectionDomain());
            } catch (ClassNotFoundException | LinkageError notOnTheClassPath) {
                return false;
            }
        });
    }

    /** Returns the innermost frame of the project. Generated classes, such as proxies, have no line numbers and do not count. */
    Optional<StackTraceElement> innermost(Stream<StackTraceElement> frames) {
        return frames.filter(frame -> frame.getLineNumber() > 0 && ProgramFrames.isOfProgram(frame)
                && Location.isShown(frame) && isOwnClass.test(Location.original(frame).getClassName())).findFirst();
    }

    /** Returns the innermost frame of the project in a stack, unless it is among the frames that are shown already. */
    public Optional<StackTraceElement> missingFrom(List<StackTraceElement> shown, Stream<StackTraceElement> stack) {
        return innermost(shown.stream()).isPresent() ? Optional.empty() : innermost(stack);
    }
}

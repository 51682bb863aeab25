package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the program's exceptions. Use it in real mode. */
final class Exceptions {
    /** Maximum length of a chain of causes, which can form a cycle. */
    private static final int MOST_CAUSES = 16;
    /** The messages of the exceptions that the JVM throws by itself. */
    private static final Pattern OF_JVM =
            Pattern.compile("^Cannot \\w+ .* because | cannot be cast to | out of bounds for length |^/ by zero");

    private Exceptions() {
    }

    /** Returns the first programming error among an exception and its causes, or else its root cause. */
    static Throwable decisive(Throwable thrown) {
        Throwable found = thrown;
        for (int i = 0; i < MOST_CAUSES && !ExceptionSummary.isProgrammingError(found.getClass().getName()); i++) {
            Throwable cause = found.getCause();
            if (cause == null) {
                break;
            }
            found = cause;
        }
        return found;
    }

    /** Describes the {@link #decisive} exception. */
    static ExceptionSummary of(Throwable thrown) {
        try {
            Throwable own = decisive(thrown);
            return new ExceptionSummary(own.getClass().getName(),
                    SymptomTable.bounded(Objects.requireNonNullElse(own.getMessage(), "")), frame(own));
        } catch (RuntimeException brokenGetter) {
            return new ExceptionSummary(thrown.getClass().getName(), "", Optional.empty());
        }
    }

    /** Returns a line for an exception and for each of its causes. */
    static String describeAll(Throwable thrown) {
        return ProgramFrames.chain(thrown, MOST_CAUSES)
                .map(each -> each.getClass().getName() + ": " + each.getMessage())
                .collect(Collectors.joining("\n"));
    }

    /** The first call of {@code getStackTrace} fixes the frames, and those of a class loader are left out only inside the simulation. */
    private static Optional<StackTraceElement> frame(Throwable thrown) {
        return thrown instanceof ClassNotFoundException ? Optional.empty()
                : ProgramFrames.of(thrown).filter(Location::isShown).findFirst().map(Location::original);
    }

    /** Returns whether the JVM, a collection or an assertion library has created an exception, and not a statement of the program. */
    static boolean isAccidental(ExceptionSummary thrown, @Nullable Throwable original) {
        return OF_JVM.matcher(thrown.message()).find() || (original != null && Stream
                .of(decisive(original).getStackTrace()).limit(1)
                .anyMatch(
                        top -> !ProgramFrames.isOfProgram(top) && !top.getClassName().equals(Objects.class.getName())));
    }

    /** Returns whether an exception is or wraps a serialization failure or a deadlock of SQL, which needs no fault. */
    static boolean isRollback(Throwable thrown) {
        return ProgramFrames.chain(thrown, MOST_CAUSES)
                .anyMatch(each -> Fields.get(each, "SQLState") instanceof String state && state.startsWith("40"));
    }
}

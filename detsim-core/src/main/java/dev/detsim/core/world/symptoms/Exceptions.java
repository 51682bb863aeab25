package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the program's exceptions. Use it in real mode. */
public final class Exceptions {
    private Exceptions() {
    }

    /** Returns the first programming error among an exception and its causes, or else its root cause. */
    static Throwable decisive(Throwable thrown) {
        return CauseChain.of(thrown).filter(each -> ExceptionSummary.isProgrammingError(each.getClass().getName()))
                .findFirst().orElseGet(() -> CauseChain.root(thrown));
    }

    /** Returns the programming errors in an exception, its causes and what they suppress. A subclass of such an error is one too. */
    public static Stream<Throwable> programmingErrors(Throwable thrown) {
        try {
            return CauseChain.withSuppressed(thrown).filter(Exceptions::isProgrammingError);
        } catch (RuntimeException brokenGetter) {
            return Stream.of(thrown).filter(Exceptions::isProgrammingError);
        }
    }

    private static boolean isProgrammingError(Throwable thrown) {
        Class<?> type = thrown.getClass();
        while (type != null && !ExceptionSummary.isProgrammingError(type.getName())) {
            type = type.getSuperclass();
        }
        return type != null;
    }

    /** Describes the {@link #decisive} exception. */
    static ExceptionSummary of(Throwable thrown) {
        try {
            return exactly(decisive(thrown));
        } catch (RuntimeException brokenGetter) {
            return new ExceptionSummary(thrown.getClass().getName(), "", List.of());
        }
    }

    /** Describes an exception, whatever its causes are. */
    public static ExceptionSummary exactly(Throwable thrown) {
        try {
            return new ExceptionSummary(thrown.getClass().getName(),
                    SymptomTable.bounded(Objects.requireNonNullElse(thrown.getMessage(), "")), frames(thrown));
        } catch (RuntimeException brokenGetter) {
            return new ExceptionSummary(thrown.getClass().getName(), "", List.of());
        }
    }

    /** Returns a line for an exception and for each of its causes. */
    static String describeAll(Throwable thrown) {
        return CauseChain.of(thrown).map(each -> each.getClass().getName() + ": " + each.getMessage())
                .collect(Collectors.joining("\n"));
    }

    /** The first call of {@code getStackTrace} fixes the frames, and those of a class loader are left out only inside the simulation. */
    private static List<StackTraceElement> frames(Throwable thrown) {
        return thrown instanceof ClassNotFoundException ? List.of()
                : ProgramFrames.of(thrown).filter(Location::isShown).limit(ExceptionSummary.MOST_FRAMES)
                        .map(Location::original).toList();
    }

    /** Returns whether the JVM, a collection or an assertion library has created an exception, and not a statement of the program. */
    public static boolean isAccidental(Throwable thrown) {
        return exactly(thrown).isOfJvm() || Stream.of(thrown.getStackTrace()).limit(1).anyMatch(
                top -> !ProgramFrames.isOfProgram(top) && !top.getClassName().equals(Objects.class.getName()));
    }

    /** Returns whether an exception is or wraps a serialization failure or a deadlock of SQL, which needs no fault. */
    static boolean isRollback(Throwable thrown) {
        return CauseChain.of(thrown)
                .anyMatch(each -> Fields.get(each, "SQLState") instanceof String state && state.startsWith("40"));
    }
}

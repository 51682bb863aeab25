package dev.detsim.core.run;

import dev.detsim.core.trace.ProgramFrames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Recovers the frames that JUnit removes from a failed assertion. It cuts the stack trace at the outermost call of {@code Assertions}, so all
 * assertions inside one {@code assertAll} or {@code assertTimeout} have the same trace. This class is thread-safe.
 */
public final class TrimmedFrames {
    private static final String ASSERTIONS = "org.junit.jupiter.api.Assertions";
    private static final Map<Throwable, List<StackTraceElement>> OF_OTHER_JVMS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private TrimmedFrames() {
    }

    /** Returns the program's frames that an exception has lost, the innermost first. */
    public static List<StackTraceElement> of(Throwable thrown) {
        if (!isTrimmed(thrown)) {
            return List.of();
        }
        var learned = OF_OTHER_JVMS.get(thrown);
        if (learned != null) {
            return learned;
        }
        return !Agents.isPresent() ? List.of()
                : Original.frames(thrown).reversed().stream().dropWhile(frame -> !isOfAssertions(frame))
                        .filter(ProgramFrames::isOfProgram).toList().reversed();
    }

    /** Notes those frames for the copy of an exception from another JVM. */
    public static void learn(Throwable copy, List<StackTraceElement> frames) {
        if (isTrimmed(copy)) {
            OF_OTHER_JVMS.put(copy, frames);
        }
    }

    private static boolean isTrimmed(Throwable thrown) {
        return Stream.of(thrown.getStackTrace()).limit(1).anyMatch(TrimmedFrames::isOfAssertions);
    }

    private static boolean isOfAssertions(StackTraceElement frame) {
        return frame.getClassName().equals(ASSERTIONS);
    }

    /** A separate class, because the hooks exist only with the agent. */
    private static final class Original {
        static List<StackTraceElement> frames(Throwable thrown) {
            return List.of(DetsimBacktraces.originalFrames(thrown));
        }
    }
}

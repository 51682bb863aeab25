package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.jvm.RemoteThrowable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes apart an exception that stands for several failures, but does not suppress them: soft assertions, or the anomalies of a history. */
final class CollectedFailures {
    /** The heading of the numbered list that Kotest and Truth make. */
    private static final Pattern HEADING = Pattern.compile(".*\\b(assertion|expectation)s? failed:\\s*");
    private static final Pattern NUMBER = Pattern.compile("^\\s*\\d+[.)] ");

    /** A failure that is only a line in the message of another exception. */
    static final class Line extends Throwable implements StatedFailure.StandIn {
        private static final long serialVersionUID = 1L;

        private final String type;
        private final String text;

        private Line(Throwable list, String text) {
            this.type = StatedFailure.typeOf(list);
            this.text = text;
            setStackTrace(ProgramFrames.of(list).toArray(StackTraceElement[]::new));
        }

        @Override
        public String type() {
            return type;
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // The text must begin with the class of the original.
        public String toString() {
            return type + ": " + text;
        }
    }

    private CollectedFailures() {
    }

    /** Returns the failures for which an exception stands; none for an ordinary exception. */
    static List<Throwable> of(Throwable thrown) {
        return Stream.concat(RemoteThrowable.collectedBy(thrown).stream(),
                lines(thrown).map(line -> new Line(thrown, line.strip()))).toList();
    }

    private static Stream<String> lines(Throwable thrown) {
        String text = StatedFailure.textOf(thrown).strip();
        if (ProgramFrames.isAnomaly(thrown)) {
            return text.lines().filter(line -> !line.isEmpty() && !Character.isWhitespace(line.charAt(0)));
        }
        return text.lines().limit(1).noneMatch(HEADING.asMatchPredicate()) ? Stream.empty()
                : text.lines().filter(NUMBER.asPredicate()).map(line -> NUMBER.matcher(line).replaceFirst(""));
    }
}

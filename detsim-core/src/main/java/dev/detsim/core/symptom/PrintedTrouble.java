package dev.detsim.core.symptom;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A warning, an error or an exception in text that a program has printed.
 *
 * @param message the line, without its prefix and its exception
 */
public record PrintedTrouble(Symptom.Type type, String message, Optional<ExceptionSummary> thrown) {
    /** Maximum number of characters of a line that are searched for an exception. */
    private static final int MOST_CHARACTERS = 2_000;
    private static final Pattern EXCEPTION =
            Pattern.compile(ErrorTexts.NAME + "(?:: ?(.*)|(?![\\w.$]))");
    private static final Pattern FRAME = Pattern.compile(
            "\\s+at (?:\\S*/)?(?!java\\.|jdk\\.|sun\\.)([\\w.$]+)\\.([\\w$<>]+)\\(([^:)]*)(?::(\\d{1,9}))?\\).*");

    /** Returns the trouble in some lines. A line that begins with a tab only continues the line before it. */
    public static List<PrintedTrouble> in(List<String> lines) {
        var found = new ArrayList<PrintedTrouble>(0);
        for (int index = 0; index < lines.size(); index++) {
            if (!lines.get(index).startsWith("\t")) {
                of(lines.get(index), lines.subList(index + 1, lines.size())).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<PrintedTrouble> of(String line, List<String> following) {
        var level = LogLevels.in(line);
        int start = level.map(own -> startOfMessage(line, own)).orElse(0);
        if (line.contains("Exception") || line.contains("Error")) {
            var exception = EXCEPTION.matcher(line).region(start, Math.min(line.length(), MOST_CHARACTERS));
            if (exception.find()) {
                var thrown = new ExceptionSummary(exception.group(1),
                        Objects.requireNonNullElse(exception.group(2), ""), framesIn(following));
                return Optional.of(new PrintedTrouble(level.map(LogLevels.Level::type).orElse(Symptom.Type.WARNING),
                        line.substring(start, exception.start()).replaceFirst("[:\\s]{1,9}$", ""),
                        Optional.of(thrown)));
            }
        }
        return level.map(LogLevels.Level::type)
                .or(() -> Optional.of(Symptom.Type.WARNING).filter(_ -> ErrorTexts.isOfJvm(line)))
                .map(type -> new PrintedTrouble(type, line.substring(start), Optional.empty()));
    }

    /** Returns the position after a prefix with the time or the thread, or 0 if the line has none. */
    public static int startOfMessage(String line, LogLevels.Level level) {
        return line.startsWith("[") || Character.isDigit(line.charAt(0))
                ? level.at() - (line.startsWith("[", level.at() - 1) ? 1 : 0) : 0;
    }

    static List<StackTraceElement> framesIn(List<String> lines) {
        return lines.stream().takeWhile(line -> line.stripLeading().startsWith("at "))
                .filter(line -> line.length() < MOST_CHARACTERS)
                .map(FRAME::matcher).filter(Matcher::matches)
                .limit(ExceptionSummary.MOST_FRAMES)
                .map(frame -> new StackTraceElement(frame.group(1), frame.group(2), frame.group(3),
                        frame.group(4) == null ? -1 : Integer.parseInt(frame.group(4))))
                .toList();
    }
}

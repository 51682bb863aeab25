package dev.detsim.core.symptom;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds programming errors in text: by the name of an exception, or by the JVM's own message if a program has logged only that. */
public final class ErrorTexts {
    /** The full name of an exception. */
    static final String NAME = "(?<![\\w.$/])((?:[a-z]\\w*+\\.){1,20}+[A-Z][\\w$]*(?:Exception|Error))";
    private static final Pattern NAMED = Pattern.compile(NAME + "(?![\\w$]|\\.\\w)(?=(?:: ?(.*))?)");
    private static final List<Message> OF_JVM = List.of(
            new Message(NullPointerException.class, " is null",
                    "Cannot (invoke|read|assign|load|store|throw|enter|exit) .{1,400} because .{0,24}\".{1,400}\" is null"),
            new Message(ClassCastException.class, " cannot be cast to ", "class \\S{1,400} cannot be cast to class .*"),
            new Message(IndexOutOfBoundsException.class, " out of bounds for ",
                    "(Index|Range|arraycopy:) .{1,80} out of bounds for .*"),
            new Message(ArithmeticException.class, "/ by zero", "/ by zero"));

    /** A message of the JVM. Only a text that contains {@code part} is searched for the pattern. */
    private record Message(String type, String part, Pattern pattern) {
        Message(Class<?> type, String part, String pattern) {
            this(type.getName(), part, Pattern.compile(pattern));
        }

        Optional<ExceptionSummary> in(String text) {
            return !text.contains(part) ? Optional.empty() : pattern.matcher(text).results().findFirst()
                    .map(found -> new ExceptionSummary(type, found.group(), List.of()));
        }
    }

    private ErrorTexts() {
    }

    /** Returns the first programming error that a text names, or else the first one whose message it has. */
    public static Optional<ExceptionSummary> programmingError(String text) {
        if (!text.contains("Exception") && !text.contains("Error")) {
            return byMessage(text);
        }
        return NAMED.matcher(text).results().filter(found -> ExceptionSummary.isProgrammingError(found.group(1)))
                .findFirst()
                .map(found -> new ExceptionSummary(found.group(1), Objects.requireNonNullElse(found.group(2), ""),
                        PrintedTrouble.framesIn(text.substring(found.end()).lines().skip(1).toList())))
                .or(() -> byMessage(text));
    }

    /** Returns whether a text has a message that the JVM gives to a programming error. */
    public static boolean isOfJvm(String text) {
        return byMessage(text).isPresent();
    }

    private static Optional<ExceptionSummary> byMessage(String text) {
        for (Message message : OF_JVM) {
            var found = message.in(text);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}

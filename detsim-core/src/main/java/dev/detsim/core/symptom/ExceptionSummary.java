package dev.detsim.core.symptom;

import java.util.List;
import java.util.Optional;

/**
 * The exception of a symptom: the root cause of what was thrown, or a programming error on the way to it.
 *
 * @param type    the name of its class
 * @param message its message; empty if it has none
 * @param frames  its innermost frames in the program, at most {@link #MOST_FRAMES}
 */
public record ExceptionSummary(String type, String message, List<StackTraceElement> frames) {
    /** Number of frames that identify an exception. Callers further out reach the same bug on different paths. */
    public static final int MOST_FRAMES = 5;
    /** The ends of the names of the exceptions that no input and no fault should cause. */
    private static final List<String> PROGRAMMING_ERRORS = List.of(".NullPointerException", "IndexOutOfBoundsException",
            ".ClassCastException", ".ConcurrentModificationException", ".AssertionError", ".AssertionFailedError",
            ".ArithmeticException", ".ArrayStoreException", ".NegativeArraySizeException",
            ".IllegalMonitorStateException",
            ".MatchException");

    /** Returns whether exceptions of the class with this name mean a bug, whatever has caused them. */
    public static boolean isProgrammingError(String type) {
        for (String end : PROGRAMMING_ERRORS) {
            if (type.endsWith(end)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether its message is one that the JVM itself gives to a programming error. */
    public boolean isOfJvm() {
        return ErrorTexts.isOfJvm(message);
    }

    /** Returns its innermost frame in the program. */
    public Optional<StackTraceElement> frame() {
        return frames.stream().findFirst();
    }

    /** Returns the method in which it was created, with its class; empty if that is unknown. */
    public String method() {
        return frame().map(at -> at.getClassName() + "." + at.getMethodName()).orElse("");
    }

    /** Returns a text that is equal for two exceptions that differ only in their values. */
    public String form() {
        return type + " " + method() + " " + Forms.of(message);
    }

    /** Returns the class and the message. */
    public String text() {
        return message.isEmpty() ? type : type + ": " + message;
    }
}

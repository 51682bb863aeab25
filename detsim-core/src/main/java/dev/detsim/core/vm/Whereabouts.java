package dev.detsim.core.vm;

import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The place where a thread goes on, in one line: the innermost frame outside the JDK, the method of the JDK that was called there, and the
 * line of the user's own code that has called a library.
 *
 * @param stack its frames, the innermost first; none if it has not begun
 * @param own   the innermost one of the user's own code, if there is one
 */
public record Whereabouts(List<StackTraceElement> stack, Optional<StackTraceElement> own) {
    private static final Pattern WRAPPER =
            Pattern.compile("(\\w*(Lock|Mutex|Monitor)|Atomic\\w+)(\\$\\w+)*\\.\\w+|.*\\.(access\\$\\d+|<init>)");

    /** Returns the event of the thread being scheduled at this position. */
    public Payload payload() {
        return stack.isEmpty() ? new Payload.ThreadStarted() : new Payload.ThreadResumed(location());
    }

    /** With the word before it: {@code in Thread.join at Server.run(Server.java:7)}. */
    public String place() {
        return location().after("").strip();
    }

    /** Returns the position; its caller is the user's own code if a library is between that code and the JDK. */
    public Location location() {
        return location(user());
    }

    /** Returns the position with a caller, even if all frames outside the JDK are the user's own code. */
    public Location locationWithCaller() {
        return location(
                user().or(() -> outside().dropWhile(frame -> !frame().equals(Optional.of(frame))).skip(1).findFirst()));
    }

    private Location location(Optional<StackTraceElement> caller) {
        int outside = 0;
        while (outside < stack.size() && isOfJdk(stack.get(outside))) {
            outside++;
        }
        Optional<StackTraceElement> called = outside == stack.size()
                ? stack.stream().filter(f -> !isWaiting(f)).findFirst().or(() -> stack.stream().findFirst())
                : outside == 0 ? Optional.empty() : Optional.of(stack.get(outside - 1));
        return new Location(called.map(Whereabouts::method), frame(), caller);
    }

    /** The user's own code, if a library is between it and the JDK. */
    private Optional<StackTraceElement> user() {
        return own.filter(_ -> !frame().equals(own));
    }

    /** Returns the innermost frame that says what the thread does. The user's own code always does. */
    private Optional<StackTraceElement> frame() {
        return outside().filter(frame -> !isWrapper(frame) || own.equals(Optional.of(frame))).findFirst()
                .or(() -> outside().findFirst());
    }

    /**
     * Returns whether a library's frame says nothing: it wraps a lock or an atomic variable, is a constructor or an accessor, or is at a point
     * before the first line of its method.
     */
    static boolean isWrapper(StackTraceElement frame) {
        return WRAPPER.matcher(method(frame)).matches() || (frame.getLineNumber() == -1 && frame.getFileName() != null);
    }

    static boolean isConstructor(StackTraceElement frame) {
        return frame.getMethodName().equals("<init>");
    }

    private Stream<StackTraceElement> outside() {
        return stack.stream().filter(frame -> !isOfJdk(frame) && Location.isShown(frame));
    }

    static boolean isOfJdk(StackTraceElement frame) {
        String module = frame.getModuleName();
        return module != null && DetsimOrigin.isJdkName(module);
    }

    /** Of threads and locks: what uses them says more. */
    private static boolean isWaiting(StackTraceElement frame) {
        return frame.getClassName().startsWith("java.lang.") || frame.getClassName().contains(".locks.");
    }

    static String method(StackTraceElement frame) {
        String type = frame.getClassName();
        return type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}

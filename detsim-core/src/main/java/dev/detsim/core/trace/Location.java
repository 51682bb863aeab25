package dev.detsim.core.trace;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The position of a thread in the program.
 *
 * @param jdkCall the JDK method that the thread is in, such as {@code Thread.join}
 * @param frame   the innermost frame outside the JDK
 * @param caller  a frame further out that explains more, such as the user's call into a library
 */
public record Location(Optional<String> jdkCall, Optional<StackTraceElement> frame,
        Optional<StackTraceElement> caller) {
    /** A position that was not recorded. */
    public static final Location UNKNOWN = new Location(Optional.empty(), Optional.empty(), Optional.empty());

    /** The methods that the agent adds to a class, and that have no counterpart in its source. */
    private static final Pattern ADDED = Pattern.compile("\\$sh|\\$access\\d+|lambda\\$\\$(checked)?\\d+");

    /** The parts of a name that the compiler numbers: lambdas and anonymous classes. */
    private static final Pattern GENERATED =
            Pattern.compile("(?<=\\.)lambda\\$(?=.*\\$\\d)|(\\$lambda)?\\$\\d+(?=[.$]|$)");

    /** Returns whether a frame means something to users, unlike those of detsim. */
    public static boolean isShown(StackTraceElement frame) {
        return !ProgramFrames.isDetsim(frame) && !ProgramFrames.isRelay(frame.getClassName())
                && !ADDED.matcher(frame.getMethodName()).matches();
    }

    /** Returns the text with this position appended, such as {@code resumes in Thread.join at Server.run(Server.java:7)}. */
    public String after(String text) {
        return text + jdkCall.map(call -> " in " + call).orElse("")
                + frame.filter(Location::isShown).map(at -> " at " + brief(at)).orElse("")
                + caller.filter(Location::isShown).map(by -> ", called by " + brief(by)).orElse("");
    }

    /** Returns a frame without module and package, such as {@code Server.run(Server.java:7)}. */
    public static String brief(StackTraceElement frame) {
        StackTraceElement own = original(frame);
        String type = own.getClassName();
        return new StackTraceElement(type.substring(type.lastIndexOf('.') + 1), own.getMethodName(), own.getFileName(),
                own.getLineNumber()).toString();
    }

    /** Returns the class and the method of a frame, without the numbers that the compiler gives to lambdas and anonymous classes. */
    public static String method(StackTraceElement frame) {
        StackTraceElement own = original(frame);
        return withoutGeneratedParts(own.getClassName() + "." + own.getMethodName());
    }

    /** Returns the name of a class or method without those numbers. */
    public static String withoutGeneratedParts(String name) {
        return GENERATED.matcher(name).replaceAll("");
    }

    /** Returns a frame with the names of the source code, if the agent has moved or renamed its method. */
    public static StackTraceElement original(StackTraceElement frame) {
        String type = frame.getClassName().replace("$$Statics", "");
        String method = frame.getMethodName().replace("$clinit", "<clinit>").replace("detsim$world$", "")
                .replace("detsim$", "");
        return type.equals(frame.getClassName()) && method.equals(frame.getMethodName()) ? frame
                : new StackTraceElement(type, method, frame.getFileName(), frame.getLineNumber());
    }
}

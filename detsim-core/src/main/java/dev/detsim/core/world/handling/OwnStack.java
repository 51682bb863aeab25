package dev.detsim.core.world.handling;

import dev.detsim.core.random.Draws;
import java.util.List;

/**
 * The project's frames of a stack, the innermost first.
 *
 * @param id       a hash of the program's frames, up to the test's own code
 * @param main     the frames of the main code, up to the test's own code; empty if that makes the call
 * @param own      the frames of the main code and of the tests
 * @param isInMain whether the innermost frame outside the JDK is in the main code
 * @param isExempt whether it loads a class, or is inside a logging library
 * @param isDriver whether a test framework is on it
 * @param isReactive whether the main code calls a library of reactive streams
 * @param isInterruptible whether {@code jdkCall} declares an {@code InterruptedException}
 * @param jdkCall  the method of the JDK that the program calls
 * @param entry    the outermost method of the main code, followed by the lines of the tests that call it; empty if there is none
 */
record OwnStack(long id, List<StackTraceElement> main, List<StackTraceElement> own, boolean isInMain, boolean isExempt,
        boolean isDriver, boolean isReactive, boolean isInterruptible, String jdkCall, String entry) {
    /** Returns whether its I/O gets errors. */
    boolean isOfMain() {
        return !main.isEmpty() && !isExempt;
    }

    /** Returns whether no code of the tests is on it. */
    boolean hasOnlyMain() {
        return !main.isEmpty() && main.size() == own.size();
    }

    /** Returns whether it only lets time pass, so that its timeout is none. */
    boolean isSleeping() {
        return jdkCall.endsWith(".sleep");
    }

    /** Returns whether a library or an HTTP client of the JDK makes the call. Either may keep its connections in a pool. */
    boolean isInLibrary() {
        return !isInMain || jdkCall.contains("Http");
    }

    /** Returns whether the thread itself uses a socket, and so does not wait for another thread to do that. */
    boolean isAtOwnSocket() {
        return jdkCall.contains("Socket") || jdkCall.contains("Selector");
    }

    /** Returns the innermost frame of the main code. */
    StackTraceElement place() {
        return main.getFirst();
    }

    /** Returns the frames of the tests, and of any main code that calls them. A library's thread has none. */
    List<StackTraceElement> callers() {
        return own.isEmpty() ? own : own.subList(main.size(), own.size());
    }

    /** Returns the stack of a library's thread that works for other code. It has no own frames. */
    OwnStack workingFor(OwnStack origin) {
        return new OwnStack(Draws.mix(id + origin.id), origin.main, List.of(), false, isExempt || origin.isExempt,
                false, origin.isReactive, isInterruptible, jdkCall, "");
    }

    /** Returns this stack as that of a call of a callback. */
    OwnStack calling(String callback) {
        return new OwnStack(Draws.key(id, callback), main, own, isInMain, isExempt, isDriver, isReactive, false, "",
                entry);
    }

    /** Returns whether two frames are in the same method. */
    static boolean isSameMethod(StackTraceElement one, StackTraceElement other) {
        return one.getClassName().equals(other.getClassName()) && one.getMethodName().equals(other.getMethodName());
    }
}

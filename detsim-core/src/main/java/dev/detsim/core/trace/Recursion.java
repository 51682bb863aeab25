package dev.detsim.core.trace;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the recursive method in the stack trace of an overflow. */
public final class Recursion {
    /** A method with fewer frames is not the cause. A test may also throw the error itself, without any recursion. */
    private static final int LEAST_FRAMES = 8;

    private Recursion() {
    }

    /** Returns a recursive method, preferably of the program. The choice is by name, because the top frame varies between runs. */
    public static Optional<String> methodOf(Throwable overflow) {
        return Stream.of(overflow.getStackTrace())
                .collect(Collectors.groupingBy(frame -> frame.getClassName() + "." + frame.getMethodName(),
                        TreeMap::new, Collectors.counting()))
                .entrySet().stream().filter(method -> method.getValue() >= LEAST_FRAMES).map(Map.Entry::getKey)
                .min(Comparator.comparing(method -> !ProgramFrames.isOfProgram(method)));
    }
}

package dev.detsim.core.world.injection;

import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Location;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Names the call stacks of a world's threads. Each distinct stack is decoded only once. */
public final class CallStacks {
    /** Number of frames that a location shows. Of consecutive frames in one class, it shows the innermost. */
    private static final int SHOWN = 4;

    private final Map<Long, Stack> decoded = new HashMap<>(); // never iterated
    private final Map<String, Boolean> ignored = new HashMap<>(); // never iterated

    /**
     * The frames of the program on a stack. A recursion counts once, whatever its depth.
     *
     * @param id      their hash, which is the same in every JVM
     * @param entry   the method of the outermost one, with which its thread has begun
     * @param frames  the innermost ones as text; empty if there are none
     * @param jdkCall the method of the JDK that the program calls
     */
    record Stack(long id, String entry, String frames, String jdkCall) {
    }

    /** Returns the stack of the running thread. Call it in real mode. */
    Stack current() {
        var here = new Throwable();
        return decoded.computeIfAbsent(DetsimBacktraces.hash(here), _ -> decode(List.of(here.getStackTrace())));
    }

    private Stack decode(List<StackTraceElement> all) {
        var frames = all.stream().filter(this::isOfProgram).distinct().toList();
        return new Stack(hash(frames), frames.isEmpty() ? "" : methodOf(frames.getLast()),
                IntStream.range(0, frames.size())
                        .filter(i -> i == 0 || !frames.get(i).getClassName().equals(frames.get(i - 1).getClassName()))
                        .limit(SHOWN).mapToObj(frames::get).map(Location::brief).collect(Collectors.joining(" < ")),
                frames.isEmpty() ? "" : methodOf(all.get(all.indexOf(frames.getFirst()) - 1)));
    }

    private static String methodOf(StackTraceElement frame) {
        return Location.brief(frame).replaceFirst("\\(.*", "");
    }

    /** Returns a hash of frames that is the same in every JVM. */
    public static long hash(List<StackTraceElement> frames) {
        long hash = 0;
        for (StackTraceElement frame : frames) {
            hash = Draws.key(Draws.key(hash + frame.getLineNumber(), frame.getClassName()), frame.getMethodName());
        }
        return hash;
    }

    private boolean isOfProgram(StackTraceElement frame) {
        return !ignored.computeIfAbsent(frame.getClassName(),
                _ -> !FrameRoles.identifiesStack(Location.original(frame).getClassName())) && Location.isShown(frame);
    }
}

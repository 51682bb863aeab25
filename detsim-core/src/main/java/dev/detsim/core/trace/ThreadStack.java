package dev.detsim.core.trace;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stack of a thread at one moment of a run.
 *
 * @param action what it is about to do, such as {@code read seats} or {@code call ReentrantLock.lock}
 * @param frames  the frames outside the JDK, the innermost first, without lock wrappers
 */
public record ThreadStack(String node, String thread, long step, Optional<String> action,
        List<StackTraceElement> frames) {
    private static final Pattern LIBRARY = Pattern.compile("^(\\w+\\.\\w+|\\w*)");
    private static final Pattern DELEGATE = Pattern.compile("Proxy|Delegat|Wrapper");
    private static final Pattern TRANSPORT = Pattern.compile("io\\.netty\\.|^okio\\.|putStream|putBuffer");
    private static final int RUN_LOOP_FRAMES = 4;

    /** Returns whether a waiting thread is so close to its {@code run} method that it runs no task. The frames are those outside the JDK. */
    public static boolean isInRunLoop(Stream<StackTraceElement> frames) {
        return frames.limit(RUN_LOOP_FRAMES).anyMatch(frame -> frame.getMethodName().equals("run"));
    }

    /**
     * Returns the frames that tell a reader most. A thread that uses a socket through a driver or a client library is shown from the caller of
     * that library on, with one frame for each class.
     */
    public List<StackTraceElement> telling() {
        var callers = frames.stream().dropWhile(frame -> library(frame).equals(library(frames.getFirst()))
                || DELEGATE.matcher(frame.getClassName()).find()).toList();
        if (action.filter(call -> call.contains("Socket")).isEmpty() || callers.isEmpty()) {
            return frames;
        }
        var classes = new HashSet<String>();
        return callers.stream().filter(frame -> classes.add(frame.getClassName().replaceFirst("\\$.*", ""))).toList();
    }

    /** Returns at most so many frames. A long stack loses the streams at its top, and methods that only delegate to one of the same name. */
    public List<StackTraceElement> outline(int most) {
        if (frames.size() <= most) {
            return frames;
        }
        var methods = new HashSet<String>();
        var callers = frames.stream().dropWhile(frame -> TRANSPORT.matcher(frame.getClassName()).find()).toList();
        return (callers.isEmpty() ? frames.stream().limit(1) : callers.stream())
                .filter(frame -> methods.add(frame.getMethodName())).limit(most).toList();
    }

    private static String library(StackTraceElement frame) {
        return LIBRARY.matcher(frame.getClassName()).results().findFirst().map(MatchResult::group).orElse("");
    }

    /** Returns a copy with the operation of a site, unless that site is inside the JDK. */
    public ThreadStack at(Site site) {
        return site.method().isEmpty() || site.operation().startsWith("pass ") ? this
                : new ThreadStack(node, thread, step, Optional.of(site.operation()), frames);
    }

    /** Returns the node and the thread, as {@link TraceEvent#place} does. */
    public String place() {
        return node + "/" + thread;
    }
}

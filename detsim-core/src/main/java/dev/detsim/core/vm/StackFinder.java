package dev.detsim.core.vm;

import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.ThreadStack;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the stacks of threads, whether they run or not, without what is detsim's own. */
public final class StackFinder {
    private static final int FRAMES = 24;

    private final Threads threads;
    private final OwnCode own = new OwnCode();
    private final DetsimVirtualThreads kernel = DetsimVirtualThreads.get();
    private final Map<String, Code> codes = new HashMap<>(); // never iterated

    /** Whose code a class is. */
    private enum Code {
        OURS, JDK, LIBRARY, PROGRAM
    }

    /** Those of a world. */
    public StackFinder(Threads threads) {
        this.threads = threads;
    }

    /**
     * The stack of the thread that folds a value into the hash at this step and time. The loop folds steps, so for a step it is the stack
     * of the thread that was chosen, whose number is the subject: where it was blocked, and will go on.
     */
    public Fold.Place place(Kind kind, long subject, long step, long nanos) {
        SimThread running = threads.running();
        SimThread seen = kind == Kind.STEP ? threads.numbered(subject) : running;
        DetsimMode.enterReal();
        try {
            return new Fold.Place(step, nanos, seen == null ? "" : ThreadReport.name(seen),
                    stack(seen, running));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** The place where a thread that does not run will go on. */
    public Whereabouts whereabouts(SimThread t) {
        DetsimMode.enterReal();
        try {
            boolean isSuspended = t != threads.running() && t.pinnedOn == null && !kernel.isNew(t);
            ClassLoader loader = t.visible().getContextClassLoader();
            List<StackTraceElement> stack = isSuspended ? t.stackWalker().walk(frames -> innermost(frames, loader))
                    : Stream.of(frames(t, threads.running())).filter(StackFinder::isUsers).toList();
            return whereabouts(stack, loader);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /**
     * The frames down to the first one outside of the JDK, and that of the user's own code which has called it: a thread may have many, and
     * it is asked for them at each switch.
     */
    private List<StackTraceElement> innermost(Stream<StackFrame> stack, @Nullable ClassLoader loader) {
        List<StackFrame> innermost = new ArrayList<>();
        boolean isInLibrary = false;
        for (StackFrame frame : (Iterable<StackFrame>) stack::iterator) {
            Code code = codeOf(frame, loader);
            if (code == Code.PROGRAM || code != Code.OURS && !isInLibrary) {
                innermost.add(frame);
            }
            if (code == Code.PROGRAM) {
                break;
            }
            isInLibrary = isInLibrary || (code == Code.LIBRARY && !Whereabouts.isWrapper(frame.toStackTraceElement()));
        }
        return innermost.stream().map(StackFrame::toStackTraceElement).toList();
    }

    /** Returns the frames of a thread outside the JDK, for the decisive moments of a failure. */
    public ThreadStack stackOf(SimThread t, long step) {
        DetsimMode.enterReal();
        try {
            return stackOf(t, step, frames(t, threads.running()));
        } finally {
            DetsimMode.exitReal();
        }
    }

    private ThreadStack stackOf(SimThread t, long step, StackTraceElement[] frames) {
        List<StackTraceElement> stack = Stream.of(frames).filter(StackFinder::isUsers).toList();
        List<StackTraceElement> outside = stack.stream()
                .filter(frame -> !Whereabouts.isOfJdk(frame) && ProgramFrames.isOfProgram(frame)
                        && Location.isShown(frame))
                .dropWhile(frame -> Whereabouts.isWrapper(frame) && !Whereabouts.isConstructor(frame)
                        && !own.has(frame.getClassName(), t.visible().getContextClassLoader()))
                .filter(frame -> !frame.getMethodName().startsWith("access$")).map(Location::original).limit(3 * FRAMES)
                .toList();
        return new ThreadStack(t.process.host().name(), t.name(), step,
                new Whereabouts(stack, Optional.empty()).location().jdkCall().map("call "::concat), outside);
    }

    /** Takes the stack of the running thread, and leaves the expensive naming of its frames until after the run. */
    public Supplier<ThreadStack> capture(SimThread running, long step) {
        DetsimMode.enterReal();
        try {
            Throwable here = new Throwable();
            return () -> stackOf(running, step, here.getStackTrace());
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns where the running thread creates an exception. To be called in real mode, from the exception's constructor. */
    public Location creationOfException(SimThread t) {
        List<StackTraceElement> stack = Stream.of(frames(t, t)).filter(StackFinder::isUsers)
                .dropWhile(Whereabouts::isConstructor).toList();
        return whereabouts(stack, t.visible().getContextClassLoader()).location();
    }

    private Whereabouts whereabouts(List<StackTraceElement> stack, @Nullable ClassLoader loader) {
        return new Whereabouts(stack, stack.stream()
                .filter(frame -> !Whereabouts.isOfJdk(frame) && own.has(frame.getClassName(), loader)).findFirst());
    }

    private Code codeOf(StackFrame frame, @Nullable ClassLoader loader) {
        Code code = codes.get(frame.getClassName());
        if (code == null) {
            StackTraceElement element = frame.toStackTraceElement();
            code = !isUsers(element) ? Code.OURS : Whereabouts.isOfJdk(element) ? Code.JDK
                    : own.has(frame.getClassName(), loader) ? Code.PROGRAM : Code.LIBRARY;
            codes.put(frame.getClassName(), code);
        }
        return code;
    }

    /** The line of the user's own code in which this was thrown; empty if there is none. To be called in real mode. */
    public static Optional<StackTraceElement> origin(Throwable thrown, @Nullable ClassLoader loader) {
        List<StackTraceElement> stack = ProgramFrames.withCauses(thrown).filter(StackFinder::isUsers).toList();
        int line = new OwnCode().in(stack, loader);
        return line < 0 ? Optional.empty() : Optional.of(stack.get(line));
    }

    /**
     * A call that the user's own code makes.
     *
     * @param called the method, such as {@code Files.move}
     * @param by     the line that calls it
     */
    public record Call(String called, StackTraceElement by) {
        private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+");
        private static final Pattern NUMBERED = Pattern.compile("(\\$\\d+)+(?=\\$|$)");

        /** The method that calls, named as people do: lambdas and classes without a name belong to what is around them. */
        public String method() {
            Matcher lambda = LAMBDA.matcher(by.getMethodName());
            return NUMBERED.matcher(by.getClassName()).replaceAll("") + "."
                    + (lambda.matches() ? lambda.group(1) : by.getMethodName());
        }
    }

    /** What a thread is about to do for the user's own code; empty if none is on its stack. */
    public Optional<Call> call(SimThread t) {
        DetsimMode.enterReal();
        try {
            List<StackTraceElement> stack =
                    Stream.of(frames(t, threads.running())).filter(StackFinder::isUsers).toList();
            int line = own.in(stack, t.visible().getContextClassLoader());
            return line < 0 ? Optional.empty()
                    : Optional.of(new Call(line == 0 ? "" : Whereabouts.method(stack.get(line - 1)), stack.get(line)));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the innermost frame of a thread that is in the project's own code; unlike {@link #call}, never one of a library. */
    public Optional<StackTraceElement> ownFrame(SimThread t) {
        return call(t).map(Call::by)
                .filter(frame -> own.has(frame.getClassName(), t.visible().getContextClassLoader()));
    }

    /** Returns whether the innermost frame of a thread outside the JDK is in the project's own code. */
    public boolean isInOwnCode(SimThread t) {
        DetsimMode.enterReal();
        try {
            return Stream.of(frames(t, threads.running()))
                    .filter(frame -> isUsers(frame) && !Whereabouts.isOfJdk(frame)).limit(1)
                    .anyMatch(frame -> own.has(frame.getClassName(), t.visible().getContextClassLoader()));
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static List<String> stack(@Nullable SimThread seen, @Nullable SimThread running) {
        return Stream.of(frames(seen, running)).filter(StackFinder::isUsers).limit(FRAMES)
                .map(StackTraceElement::toString).toList();
    }

    /** Whether a frame belongs to the program, or to what it calls. */
    static boolean isUsers(StackTraceElement frame) {
        String name = frame.getClassName();
        return !(ThreadReport.isOurs(frame) || DetsimOrigin.isSimulator(name) || DetsimOrigin.isWorkload(name)
                || name.startsWith("java.lang.reflect.") || name.startsWith("jdk.internal.reflect."));
    }

    private static StackTraceElement[] frames(@Nullable SimThread seen, @Nullable SimThread running) {
        if (seen == null) {
            return new StackTraceElement[0];
        }
        if (seen == running) {
            return new Throwable().getStackTrace();
        }
        return Snapshot.frames(seen.vehicle());
    }
}

package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.symptoms.Exceptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the threads and periodic tasks that an error has ended, and the programming errors that it has caused. Use it in real mode. */
final class ExceptionOracle {
    private static final int MOST = 100;

    private final MainCode code;
    private final Map<String, Crash> crashes = new LinkedHashMap<>();
    private @Nullable Throwable ending;
    private boolean hasOwnHandler;
    private boolean hasNewThread;
    /** The threads that a library has started for the main code since the error. Most do the library's own work. */
    private final List<SimThread> ofLibraries = new ArrayList<>();

    /** A programming error in the main code. */
    private record Crash(Throwable thrown, OwnStack stack, SimThread thread) {
    }

    ExceptionOracle(MainCode code) {
        this.code = code;
    }

    /** Notes an exception that a thread has logged or not caught, or that has failed a test. */
    void add(SimThread thread, Throwable thrown) {
        Exceptions.programmingErrors(thrown).filter(Exceptions::isAccidental).forEach(each -> {
            OwnStack stack = code.of(each);
            if (stack.isOfMain() && crashes.size() < MOST) {
                crashes.putIfAbsent(each.getClass().getName() + " " + Location.method(stack.place()),
                        new Crash(each, stack, thread));
            }
        });
    }

    /** Notes that the thread of the error, or its task, ends with it. */
    void ends(ErrorPath error, Throwable thrown, boolean isThread) {
        if (error.isOfDriver() || !error.stack.callers().isEmpty()) {
            error.hasReachedTest = true;
        } else if (ending == null) {
            ending = thrown;
            error.isUncaught = true;
            error.isInFuture = !isThread && Stream.of(thrown.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(FutureTask.class.getName()));
            hasOwnHandler = isThread && !(error.thread.visible().getUncaughtExceptionHandler() instanceof ThreadGroup);
        }
    }

    /** Notes that main code in the background has started a thread after the error, perhaps as a replacement. */
    void threadStarts(SimThread started, OwnStack starter) {
        hasNewThread |= starter.isInMain();
        ofLibraries.add(started);
    }

    private boolean isReplaced() {
        return hasNewThread || ofLibraries.stream().anyMatch(thread -> code.of(thread).hasOnlyMain());
    }

    /** Returns the keys of the programming errors so far. */
    Stream<String> keys() {
        return crashes.keySet().stream();
    }

    /** Forgets the programming errors before the injected one. */
    void injected() {
        crashes.clear();
    }

    void judge(ErrorPath error, Verdicts verdicts) {
        if (error.stack.hasOnlyMain() && !error.isOfDriver() && !error.hasReachedOtherThread) {
            judgeEnd(error, verdicts);
        }
        crashes.forEach((key, crash) -> {
            if (!verdicts.isUsual(key)) {
                judgeCrash(error, crash, verdicts);
            }
        });
    }

    private void judgeEnd(ErrorPath error, Verdicts verdicts) {
        var frames = error.stack.main();
        if (ending != null && isPeriodic(ending)) {
            verdicts.add(HandlingOracle.THREAD, !hasOwnHandler, frames.getLast(),
                    "the periodic task throws " + Verdicts.describe(ending) + ", so its scheduler never runs it again");
            return;
        }
        // The thread of a single connection is meant to end with it. A client library can connect again.
        boolean isOfConnection = !error.call.isOfDisk() && error.call != SystemCall.CONNECT && !error.isOfClient();
        var loop = frames.stream().filter(frame -> code.codeAt(frame).isInServiceLoop()).reduce((_, outer) -> outer)
                .filter(frame -> !isOfConnection && error.hasLeft(frame, frames) && !isReplaced());
        if (loop.isPresent() && error.absorber().filter(Handler::reacts).isEmpty()) {
            verdicts.add(HandlingOracle.THREAD,
                    !hasOwnHandler && (error.call.isOfDisk()
                            || (error.isOfClient() && error.peer == Calls.Peer.REMOTE_SERVER)),
                    error.absorber().map(handler -> handler.frame).orElse(loop.get()),
                    "the thread [%s] has left its loop at %s, and no thread replaces it".formatted(error.thread.name(),
                            Location.brief(loop.get())));
        }
    }

    private static boolean isPeriodic(Throwable thrown) {
        return Stream.of(thrown.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("runAndReset")
                || frame.getClassName().equals("java.util.TimerThread"));
    }

    /** In another call, the cause may be a test that goes on with a half-built object, or that tears down under a worker. */
    @SuppressWarnings("ReferenceEquality")
    private static void judgeCrash(ErrorPath error, Crash crash, Verdicts verdicts) {
        boolean isSameCall = crash.stack.callers().equals(error.stack.callers())
                && (crash.thread == error.thread || !crash.stack.callers().isEmpty())
                && OwnStack.isSameMethod(crash.stack.main().getLast(), error.stack.main().getLast());
        if (isSameCall || (!error.hasReachedTest && (crash.thread == error.thread || crash.stack.isDriver()))) {
            verdicts.add(HandlingOracle.CRASH, isSameCall, crash.stack.place(), "%s throws %s, at %s".formatted(
                    isSameCall ? "the same call" : "a later call", Verdicts.describe(crash.thrown),
                    Verdicts.frames(crash.stack.main())));
        }
    }
}

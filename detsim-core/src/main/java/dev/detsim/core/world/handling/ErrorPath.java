package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The path of an injected error: its call, the handlers that catch it, and the code that receives it. Use it in real mode. */
final class ErrorPath {
    /** Maximum number of exceptions that are followed. A retry loop can have many. */
    private static final int MOST = 500;

    /** The thread of the call, or the one that waits while a library's thread makes the call for it. */
    final SimThread thread;
    final SystemCall call;
    final MainCallError planned;
    /** The file or the peer of the call. */
    final String subject;
    final Calls.Peer peer;
    final OwnStack stack;
    final long nanos;
    /** The number of calls that the tests had made, and that of the call that it hits, as {@link TestCalls#callOf} has it. */
    long sequence;
    Optional<Long> testCall = Optional.empty();

    /** The handlers of the main code that the error has passed in its own thread, up to the one that ended it. */
    final List<Handler> handlers = new ArrayList<>();
    /** The first lines of all handlers of the main code that have caught an I/O error since. */
    final Set<StackTraceElement> reached = new LinkedHashSet<>();
    /** Whether code of the tests, or their framework, has caught the error. */
    boolean hasReachedTest;
    /** Whether a library's thread has made the call for {@link #thread}. That library may report the error in its own words. */
    boolean isDelegated;
    /** Whether a library's thread has made the call, whether or not the main code waits for it. */
    boolean isAsynchronous;
    /** The step of an operation that the call belongs to. */
    Optional<OperationTracker.Step> step = Optional.empty();
    /** Whether a framework that has called the main code has caught it. */
    boolean hasReachedFramework;
    /** Whether another thread has caught it, as after reading a future. */
    boolean hasReachedOtherThread;
    /** Whether a method of the tests has got it as an argument. */
    boolean hasReachedCallback;
    /** Whether a server has written to one of its clients since. */
    boolean hasAnsweredClient;
    /** Whether its call into the main code has ended with another exception, which the run without a fault does not have. */
    boolean hasThrownLater;
    /** Whether a handler in that call has done more than log such an exception. */
    boolean hasReactedLater;
    /** Whether its thread is making the database raise it. That thread's requests and exceptions are then not the program's. */
    boolean isRaising;
    boolean isLogged;
    /** Whether the same call has succeeded since. */
    boolean isMadeUp;
    /** Whether it has ended its thread or a task. */
    boolean isUncaught;
    /** Whether that task was submitted to an executor, which shows the exception only to a reader of its future. */
    boolean isInFuture;
    /** Whether it has ended a thread, and whether that thread has its own handler for that. */
    boolean hasEndedThread;
    boolean hasOwnHandler;

    private final MainCode code;
    /** The exceptions that the error has caused, although they do not name it. */
    private final List<Throwable> replacements = new ArrayList<>();
    private @Nullable Throwable first;
    private boolean hasOtherException;
    private int followed;

    ErrorPath(MainCode code, SimThread thread, IoCall io, MainCallError planned, OwnStack stack, Clock clock) {
        this.code = code;
        this.thread = thread;
        this.planned = planned;
        this.stack = stack;
        call = io.call();
        subject = io.subject();
        peer = io.peer();
        nanos = clock.now();
    }

    /** Returns the exception that a driver produces for it, whose message need not name it. Do not call this in real mode. */
    SQLException raise(Supplier<SQLException> cause) {
        isRaising = true;
        try {
            SQLException raised = cause.get();
            RealMode.run(() -> replacements.add(raised));
            return raised;
        } finally {
            isRaising = false;
        }
    }

    /** Returns whether its thread is still in the call, and has got no exception from it. */
    boolean isWaiting() {
        return handlers.isEmpty() && !hasReachedFramework && code.of(thread).own().equals(stack.own());
    }

    /** Returns whether it is an error of a library's thread that no thread of the main code has got as an exception. */
    boolean isUnnoticed() {
        return isAsynchronous && handlers.isEmpty() && !hasLeftMainCode() && !hasOtherException
                && (!isDelegated || first == null);
    }

    /** Notes an exception that has left a library. Unless a test has thrown it, it may report the error in other words. */
    void mayBeReportedBy(Throwable thrown) {
        hasOtherException |= CauseChain.of(thrown).map(code::of).anyMatch(own -> own.own().isEmpty() || own.isOfMain());
    }

    /** Returns whether the code that has called the main code has got an exception. */
    boolean hasLeftMainCode() {
        return hasReachedCaller() || hasReachedFramework || isUncaught;
    }

    /** Returns whether the call is a request that a client library makes, or its reply. */
    boolean isOfClient() {
        return peer.isServer() && stack.isInLibrary();
    }

    /** Returns whether the call was made in the thread that runs the test. */
    boolean isOfDriver() {
        return stack.isDriver() || thread.number == 0;
    }

    /** Returns whether an exception is, wraps or quotes the error. */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    boolean isIn(Throwable thrown) {
        try {
            return CauseChain.withSuppressed(thrown).anyMatch(each -> isIn(String.valueOf(each.getMessage()))
                    || (planned.error() == CallError.INTERRUPT && InterruptOracle.isInterrupt(each))
                    || replacements.stream().anyMatch(known -> known == each));
        } catch (RuntimeException brokenGetter) {
            return false;
        }
    }

    private boolean isIn(String text) {
        return switch (planned.error()) {
            case ECONNRESET -> text.contains("Connection reset") || text.contains("Broken pipe");
            case CallError other -> text.contains(other.message())
                    || (call == SystemCall.FSYNC && text.contains("sync failed"));
        };
    }

    /** Returns whether an exception comes from the error. The test's end of a connection has its own reset, which does not count. */
    boolean hasCaused(Throwable thrown) {
        return isReplacedBy(thrown) || (isIn(thrown)
                && (planned.error() != CallError.ECONNRESET || isDelegated
                        || code.of(CauseChain.root(thrown)).isOfMain()));
    }

    /** Notes that the running thread enters a handler. */
    @SuppressWarnings("ReferenceEquality")
    void caught(SimThread running, Throwable thrown) {
        boolean isOwnThread = running == thread;
        if (isUnnoticed() && step.filter(own -> own.operation().thread == running).isPresent()) {
            caughtInOperation(thrown);
        }
        boolean isError = isIn(thrown) || (isOwnThread && isReplacedBy(thrown));
        if ((!isError && !(thrown instanceof IOException)) || followed++ > MOST) {
            return;
        }
        OwnStack here = code.here();
        boolean isInMain = here.isInMain();
        if (isInMain) {
            reached.add(here.place());
        }
        if (!isError) {
            return;
        }
        if (isOwnThread || hasCaused(thrown)) {
            hasReachedTest |= here.main().isEmpty() && (here.isDriver() || !here.own().isEmpty());
            hasReachedOtherThread |= !isOwnThread && !isDelegated;
            hasReachedFramework |= isOwnThread && here.own().isEmpty() && !stack.own().isEmpty();
        }
        if (isOwnThread && isFirstFailure(thrown) && isInMain && !hasPassed(here.place())) {
            handlers.add(code.handlerAt(here.place()));
        }
    }

    /** A library and a framework also catch exceptions of their own. */
    private void caughtInOperation(Throwable thrown) {
        OwnStack catcher = code.here();
        if (catcher.isInMain() || (catcher.main().isEmpty() && isDelegated)) {
            mayBeReportedBy(thrown);
        } else if (catcher.main().isEmpty()) {
            hasOtherException |= CauseChain.of(thrown).map(code::of).anyMatch(OwnStack::isOfMain);
        }
    }

    /** Returns whether an exception comes from the first failed call. A retry has its own. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isFirstFailure(Throwable thrown) {
        first = first == null ? CauseChain.root(thrown) : first;
        return CauseChain.withSuppressed(thrown).anyMatch(each -> each == first) || isReplacedBy(thrown);
    }

    private boolean hasPassed(StackTraceElement handler) {
        return handlers.stream().anyMatch(earlier -> earlier.frame.equals(handler));
    }

    /** Returns whether the error's last handler has thrown this exception, the library that has caught it, or the code that has got a result such as false from the call. */
    private boolean isReplacedBy(Throwable thrown) {
        if (followed > MOST) {
            return false;
        }
        OwnStack own = code.of(thrown);
        boolean isReplacement = last().map(handler -> own.main().stream().anyMatch(handler::contains))
                .orElseGet(() -> first == null
                        ? (isDelegated || !planned.error().isThrown() || thrown instanceof IOException
                                || call == SystemCall.RESOLVE) && isInCall(own)
                        : isTranslation(own));
        if (isReplacement) {
            replacements.add(thrown);
        }
        return isReplacement;
    }

    /** Returns whether a library throws an exception with this stack in place of the error, as it does if its rollback fails too. */
    private boolean isTranslation(OwnStack thrown) {
        boolean isStillInLibrary = !stack.isInMain() && !hasReachedFramework && !hasReachedTest;
        return isStillInLibrary && thrown.isOfMain() && !thrown.isInMain() && thrown.entry().equals(stack.entry());
    }

    /** Returns whether a stack is in one of the methods that were running at the call, at that line or a later one. */
    private boolean isInCall(OwnStack other) {
        int depth = stack.own().size() - other.own().size();
        return !other.main().isEmpty() && depth >= 0 && OwnStack.isSameMethod(stack.own().get(depth), other.place())
                && stack.own().get(depth).getLineNumber() <= other.place().getLineNumber()
                && stack.own().subList(depth + 1, stack.own().size())
                        .equals(other.own().subList(1, other.own().size()));
    }

    /** Notes that its thread, or its task, ends with it. */
    void ends(Throwable thrown, boolean isThread) {
        if (isOfDriver() || !stack.callers().isEmpty()) {
            hasReachedTest = true;
        } else if (!isUncaught) {
            first = first == null ? CauseChain.root(thrown) : first;
            isUncaught = true;
            hasEndedThread = isThread;
            isInFuture = !isThread && Stream.of(thrown.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(FutureTask.class.getName()));
            hasOwnHandler = isThread && !(thread.visible().getUncaughtExceptionHandler() instanceof ThreadGroup);
        }
    }

    /** Returns whether an object is its exception, or one that has replaced it. This calls no method of the program. */
    @SuppressWarnings("ReferenceEquality")
    boolean is(Object object) {
        return object instanceof Throwable
                && (object == first || replacements.stream().anyMatch(known -> known == object));
    }

    /** Notes a warning or an error in a log, with its exception or null. */
    @SuppressWarnings("ReferenceEquality")
    void logged(SimThread by, String text, @Nullable Throwable thrown, long now) {
        isLogged |= isIn(text) || (thrown != null && isIn(thrown))
                || (by == thread && now - nanos < TimeUnit.MILLISECONDS.toNanos(1));
    }

    /** Returns the outermost handler of the main code that the error has reached. */
    Optional<Handler> last() {
        return handlers.isEmpty() ? Optional.empty() : Optional.of(handlers.getLast());
    }

    /** Returns the handler that has ended the error; empty if it has left the main code, or was never thrown there. */
    Optional<Handler> absorber() {
        return last().filter(handler -> !isUncaught && !handler.alwaysThrows());
    }

    /** Returns whether the test has got the error. The handlers in assertions such as {@code assertThrows} are not observed. */
    boolean hasReachedCaller() {
        return hasReachedTest || (isOfDriver() && last().filter(Handler::alwaysThrows).isPresent());
    }

    /** Returns the line of the handler that has ended the error, or else that of its task, or of the call. */
    StackTraceElement place() {
        return absorber().map(handler -> handler.frame)
                .orElseGet(() -> isInFuture || (isUncaught && call == SystemCall.CALLBACK) ? stack.main().getLast()
                        : stack.place());
    }
}

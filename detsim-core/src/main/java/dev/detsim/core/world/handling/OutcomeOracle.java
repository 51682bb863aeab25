package dev.detsim.core.world.handling;

import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Finds an error that no caller was told of, and that changes the result. Its findings are notices, because the main code may have told the
 * caller in a way of its own. Use it in real mode.
 *
 * @param isKept tells whether an object of the test leads to the exception, as a future or a status does
 */
record OutcomeOracle(MainCode code, ErrorPath error, BooleanSupplier isKept, Verdicts verdicts) {
    private static final Set<SystemCall> WRITES = Set.of(SystemCall.CREATE, SystemCall.APPEND, SystemCall.OVERWRITE,
            SystemCall.FSYNC, SystemCall.RENAME);
    /** After these faults, a correct program can have another result without any error. */
    private static final Set<CallError> UNNOTICEABLE = Set.of(CallError.ENOENT, CallError.TRUNCATED);

    /** Judges a write that may be missing. A retry of fsync can succeed although the data is lost. */
    void judgeSilence() {
        boolean isMissing = WRITES.contains(error.call) && (!error.isMadeUp || error.call == SystemCall.FSYNC);
        // Tests often run with their loggers turned off, so only the handler's code shows that it logs.
        if (isMissing && !error.stack.own().isEmpty() && !error.isLogged
                && error.handlers.stream().noneMatch(Handler::logs) && !isTold()) {
            verdicts.add(HandlingOracle.SILENCE, false, error.place(), error.call == SystemCall.FSYNC
                    ? "no later call reports that the data may not be on the disk"
                    : "the code goes on as if the " + error.call.word() + " had succeeded");
        }
    }

    private boolean isTold() {
        return error.hasReachedCaller() || error.hasReachedOtherThread || error.hasReachedCallback
                || (error.hasThrownLater && !error.stack.callers().isEmpty())
                || (error.isUncaught && !error.isInFuture
                        && !(error.hasEndedThread && error.call == SystemCall.CALLBACK))
                || isKept.getAsBoolean();
    }

    /** Judges the first failure of a test. A lost connection or a file that was not deleted is a fair reason for one. */
    void judgeFailure(Throwable failure) {
        OwnStack stack = code.of(failure);
        if (!stack.own().isEmpty() && (error.planned.error() == CallError.SHORT || isUnexplained(failure, stack))) {
            verdicts.add(HandlingOracle.RESULT, false, error.place(), "the test fails later with %s, at %s"
                    .formatted(Verdicts.describe(failure), Location.brief(stack.own().getFirst())));
        } else if (error.handlers.isEmpty() && !isOfSameCall(stack) && !error.isIn(failure) && !mayBeInReply()) {
            judgeSilence(); // A handler may have returned a value that says so, but the JDK has hidden this error.
        }
    }

    /** Returns whether a server may have reported the error in the words of its protocol. */
    private boolean mayBeInReply() {
        return error.hasAnsweredClient && !error.isOfDriver();
    }

    /** Returns whether the call that got the error has failed, or has returned a value that says so. */
    private boolean isOfSameCall(OwnStack failure) {
        return !failure.callers().isEmpty() && failure.callers().equals(error.stack.callers());
    }

    private boolean isUnexplained(Throwable failure, OwnStack stack) {
        // Code that catches the exception of a callback may rightly fail the request, but must not leave its future open.
        boolean mustBeTold = (error.call == SystemCall.CALLBACK
                && (error.isUncaught || CauseChain.root(failure) instanceof TimeoutException))
                || error.call == SystemCall.JDBC
                || (error.call.isOfDisk() && error.call != SystemCall.UNLINK);
        if (!mustBeTold || !error.planned.isOnce() || UNNOTICEABLE.contains(error.planned.error())
                || error.hasReachedCaller() || error.isIn(failure) || isOfSameCall(stack)) {
            return false;
        }
        boolean isBroken = stack.isOfMain() && CauseChain.root(failure) instanceof RuntimeException;
        // A log is all that background work has to report its own errors in.
        boolean hasCaller = error.isOfDriver() || error.call == SystemCall.CALLBACK;
        return isBroken || ((hasCaller || !error.isLogged) && !mayBeInReply() && !isTold());
    }
}

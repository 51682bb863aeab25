package dev.detsim.core.world.handling;

import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileLockInterruptionException;
import org.jspecify.annotations.Nullable;

/** Finds a call that ends after an interrupt with neither the interrupt status nor an exception that stands for it. Use it in real mode. */
final class InterruptOracle {
    private final MainCode code;
    /** The interrupted thread, until it is back in the test. */
    private @Nullable SimThread inCall;
    private boolean isCleared;
    private boolean isThrown;

    InterruptOracle(MainCode code) {
        this.code = code;
    }

    /** Returns whether the JDK uses an exception to report an interrupt. */
    static boolean isInterrupt(Throwable thrown) {
        return thrown instanceof InterruptedException || thrown instanceof InterruptedIOException
                || thrown instanceof ClosedByInterruptException || thrown instanceof FileLockInterruptionException;
    }

    void interrupted(SimThread thread) {
        inCall = thread;
    }

    /** Returns whether an interrupted call has not been seen to end. Call it in any mode. */
    boolean isPending() {
        return inCall != null;
    }

    /** Notes that a thread may have left the main code, and returns whether it has just ended the interrupted call. */
    @SuppressWarnings("ReferenceEquality")
    boolean mayBeBack(SimThread running) {
        if (running != inCall || !code.here().entry().isEmpty()) {
            return false;
        }
        inCall = null;
        isCleared = !running.vehicle().isInterrupted();
        return true;
    }

    /** Notes an exception that a test has got. An assertion may have wrapped the one that the call has thrown. */
    void got(Throwable thrown) {
        isThrown |= CauseChain.of(thrown).filter(each -> !code.of(each).entry().isEmpty()).limit(1)
                .anyMatch(InterruptOracle::isInterrupt);
    }

    void judge(ErrorPath error, Verdicts verdicts) {
        if (isCleared && !isThrown) {
            var place = error.handlers.stream().findFirst().map(handler -> handler.frame).orElse(error.stack.place());
            verdicts.add(HandlingOracle.INTERRUPT, false, place,
                    "%s ends without the interrupt status, and without an InterruptedException"
                            .formatted(Location.brief(error.stack.main().getLast())));
        }
    }
}

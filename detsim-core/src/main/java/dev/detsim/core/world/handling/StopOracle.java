package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import java.util.function.Predicate;

/** Judges {@link BackgroundWork} that goes on in the control run, and that a fault has stopped. Use it in real mode. */
record StopOracle(BackgroundWork work, Predicate<String> isUsual, ErrorPath error, Verdicts verdicts) {
    /** Reports the work. That is only a notice if the program has made the error known, and so may stop on purpose. */
    void judge(boolean isKnown) {
        if (error.hasReachedTest) {
            return;
        }
        var port = work.stateOfPort();
        if (port.isPresent()) {
            verdicts.add(HandlingOracle.LISTENER, true, error.place(), port.get());
            return;
        }
        boolean isPeriodic = !isUsual.test(BackgroundWork.WAITS);
        // The threads of a single connection are meant to end with it. A client library can connect again.
        boolean isOfConnection =
                (error.call == SystemCall.SEND || error.call == SystemCall.RECEIVE) && !error.isOfClient();
        if (!error.stack.hasOnlyMain() || error.hasReachedOtherThread
                || (isOfConnection && !(isPeriodic && error.hasLeftMainCode()))) {
            return;
        }
        var entry = error.stack.main().getLast();
        boolean isSevere =
                isPeriodic || error.call.isOfDisk() || (error.isOfClient() && error.peer == Calls.Peer.REMOTE_SERVER);
        verdicts.add(HandlingOracle.THREAD, isSevere && !isKnown,
                error.absorber().map(handler -> handler.frame).orElseGet(this::loop),
                isPeriodic
                        ? "%s never runs again. Without the fault, it keeps recurring".formatted(Location.brief(entry))
                        : "the thread [%s] has left its loop at %s, and no thread replaces it"
                                .formatted(error.thread.name(), Location.brief(loop())));
    }

    private StackTraceElement loop() {
        return work.code.loopIn(error.stack.main());
    }
}

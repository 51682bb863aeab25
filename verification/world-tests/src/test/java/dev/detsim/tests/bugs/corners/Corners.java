package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Program;
import dev.detsim.tests.bugs.textbook.Mistake;
import java.util.List;

/** The mistakes of this package. */
public final class Corners {
    /** All of them. */
    public static final List<Mistake> ALL = List.of(
            of("phase that workers join late", LateRegistration::wrong, LateRegistration::right),
            of("producers meet at an exchanger", ProducersMeet::wrong, ProducersMeet::right),
            of("failed upgrade of a stamped lock", FailedUpgrade::wrong, FailedUpgrade::right),
            of("order of completion for order of requests", OrderOfCompletion::wrong, OrderOfCompletion::right),
            of("thread local left in a pool", LeakedContext::wrong, LeakedContext::right),
            of("side effect in an atomic update", RepeatedSideEffect::wrong, RepeatedSideEffect::right),
            of("timer that ends by an exception", SilentTimer::wrong, SilentTimer::right),
            of("task dropped by a shutdown", DroppedTask::wrong, DroppedTask::right),
            of("last user closes", LastUser::wrong, LastUser::right),
            of("look, then take", LookThenTake::wrong, LookThenTake::right),
            of("stop during start", StopDuringStart::wrong, StopDuringStart::right),
            of("stateful parallel stream", StatefulStream::wrong, StatefulStream::right));

    private Corners() {
    }

    private static Mistake of(String name, Program wrong, Program right) {
        return new Mistake(name, wrong, right);
    }
}

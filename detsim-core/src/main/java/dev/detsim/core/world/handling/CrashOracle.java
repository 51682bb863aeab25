package dev.detsim.core.world.handling;

import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.symptoms.Exceptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the programming errors that a fault has caused. Use it in real mode. */
final class CrashOracle {
    private static final int MOST = 100;

    private final MainCode code;
    private final Map<String, Crash> crashes = new LinkedHashMap<>();

    /** A programming error in the main code. */
    private record Crash(Throwable thrown, OwnStack stack, SimThread thread) {
    }

    CrashOracle(MainCode code) {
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

    /** Returns the keys of the programming errors so far. */
    Stream<String> keys() {
        return crashes.keySet().stream();
    }

    /** Forgets the programming errors before the injected one. */
    void injected() {
        crashes.clear();
    }

    void judge(ErrorPath error, Verdicts verdicts) {
        crashes.forEach((key, crash) -> {
            if (!verdicts.isUsual(key)) {
                judgeCrash(error, crash, verdicts);
            }
        });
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

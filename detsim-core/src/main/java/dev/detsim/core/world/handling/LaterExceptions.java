package dev.detsim.core.world.handling;

import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the other exceptions of the call that has got the error. A call that hides an error can still fail at its next use of the broken
 * connection, and its caller is then not told of success. An exception that the run without a fault has too tells nothing. Use this class in real
 * mode.
 */
@SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
final class LaterExceptions {
    /** Maximum number of exceptions that are kept. */
    private static final int MOST = 100;

    private final MainCode code;
    private final TestCalls tests;
    private final Predicate<String> isUsual;
    private final Set<String> usual = new TreeSet<>();
    /** The root causes of the exceptions whose last handler so far does more than log. */
    private final List<Throwable> handled = new ArrayList<>();

    LaterExceptions(MainCode code, TestCalls tests, Predicate<String> isUsual) {
        this.code = code;
        this.tests = tests;
        this.isUsual = isUsual;
    }

    /** Notes that the running thread catches an exception in a run without a fault. Those that stay inside a library do not matter. */
    void addUsual(Throwable thrown) {
        if (usual.size() < MOST) {
            originOf(thrown).filter(_ -> code.here().isInMain() || code.here().main().isEmpty())
                    .ifPresent(origin -> usual.add(keyOf(thrown, origin)));
        }
    }

    /** Returns the keys of those exceptions. */
    Stream<String> keys() {
        return usual.stream();
    }

    /** Notes that the running thread catches an exception after the error. */
    void caught(SimThread running, Throwable thrown, ErrorPath error) {
        if (!isOfFailedCall(running, thrown, error)) {
            return;
        }
        OwnStack here = code.here();
        if (!here.entry().equals(error.stack.entry())) {
            error.hasThrownLater = true;
        } else if (here.isInMain() && !code.handlerAt(here.place()).alwaysThrows()) {
            Throwable root = CauseChain.root(thrown);
            handled.removeIf(earlier -> earlier == root);
            if (code.handlerAt(here.place()).reacts() && handled.size() < MOST) {
                handled.add(root);
            }
            error.hasReactedLater = !handled.isEmpty();
        }
    }

    /** Notes that an exception ends a test, a task or a thread. */
    void leaves(SimThread thread, Throwable thrown, ErrorPath error) {
        error.hasThrownLater |= isOfFailedCall(thread, thrown, error);
    }

    private boolean isOfFailedCall(SimThread thread, Throwable thrown, ErrorPath error) {
        return thread == error.thread && !error.hasThrownLater && originOf(thrown)
                .filter(origin -> origin.entry().equals(error.stack.entry()) && !isUsual.test(keyOf(thrown, origin)))
                .filter(origin -> error.stack.callers().isEmpty() ? isInSameOperation(error)
                        : tests.callOf(thread, origin).equals(error.testCall))
                .isPresent();
    }

    /** The thread of a server or of an executor may have gone on to its next request or task. */
    private static boolean isInSameOperation(ErrorPath error) {
        return !error.hasAnsweredClient && error.step.filter(step -> !step.operation().hasEnded).isPresent();
    }

    /** Returns the stack of the outermost cause that was created in a call of the main code. */
    private Optional<OwnStack> originOf(Throwable thrown) {
        return CauseChain.first(thrown, MOST).map(code::of).filter(OwnStack::isOfMain).findFirst();
    }

    private static String keyOf(Throwable thrown, OwnStack origin) {
        return "throws " + CauseChain.root(thrown).getClass().getName() + " " + Location.method(origin.place());
    }
}

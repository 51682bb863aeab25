package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The work of the background thread that makes a call, identified by the outermost method of the main code. The test is paused at that call, and
 * the work <em>goes on</em> if a thread still waits in that method, or if the method has run in the second half of the pause. A listener's work
 * goes on if it still accepts connections. Use this class in real mode.
 */
final class BackgroundWork {
    /** The keys with which a control run says that a thread waits for more work, or else that the work recurs. */
    static final String WAITS = "waits";
    static final String RECURS = "recurs";
    /** The longest pause, which is two periods of a job that runs each minute. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(130);
    /** The steps after which a control run ends its pause early. A run with a fault waits twice as long. */
    private static final int MOST_STEPS = 20_000;

    final MainCode code;
    private final Threads threads;
    private final Clock clock;
    private final SimThread thread;
    /** The class and the name of the method; empty in a library's thread. */
    private final String entry;
    private final Optional<Listeners.Accept> accept;
    private final boolean isAccepting;
    private long start;
    private final long firstStep;
    private long lastRun = -1;
    private long endOfPause = Long.MAX_VALUE;
    private Optional<String> stateOfPort = Optional.empty();

    BackgroundWork(MainCode code, Threads threads, Clock clock, ErrorPath call, Listeners listeners) {
        this.code = code;
        this.threads = threads;
        this.clock = clock;
        thread = call.thread;
        entry = entryOf(call.stack);
        accept = listeners.of(thread);
        isAccepting = call.call == SystemCall.ACCEPT;
        start = clock.now();
        firstStep = clock.steps();
    }

    private static String entryOf(OwnStack stack) {
        return stack.own().isEmpty() ? ""
                : stack.own().getLast().getClassName() + "." + stack.own().getLast().getMethodName();
    }

    /** Notes that a method returns. */
    void ran(String method) {
        lastRun = method.equals(entry) ? clock.now() : lastRun;
    }

    /** Notes that a thread makes a call. */
    void ran(OwnStack stack) {
        if (!stack.own().isEmpty()) {
            ran(entryOf(stack));
        }
    }

    /** Notes that the fault is still in force, so that the pause counts from now. */
    void isDisturbed() {
        start = clock.now();
    }

    /** Returns whether the pause has been long enough to show that the work does not go on. */
    boolean isOver(boolean isControl) {
        return clock.now() - start >= LONGEST_NANOS
                || (clock.now() > start && clock.steps() - firstStep > (isControl ? MOST_STEPS : 2 * MOST_STEPS));
    }

    private Stream<SimThread> residents() {
        return Stream.concat(Stream.of(thread), threads.list().stream())
                .filter(other -> !entry.isEmpty() && other.linked && entryOf(code.of(other)).equals(entry));
    }

    private boolean recurs() {
        return lastRun > start + (clock.now() - start) / 2;
    }

    /** A thread that waits for a peer or for a lock may be in a single job that the paused test keeps from ending. */
    private boolean waitsForWork(SimThread resident) {
        OwnStack stack = code.of(resident);
        return stack.isOfMain() && !resident.isEnteringMonitor()
                && !stack.jdkCall().matches(".*Lock\\.lock.*")
                && (!resident.awaitsDevice || stack.jdkCall().contains("Selector"));
    }

    /** Returns whether it is a listener's. A paused test would be a client that never ends its connection. */
    boolean isOfListener() {
        return accept.isPresent();
    }

    /** Returns whether its listener is open, and has had a connection. */
    boolean hasServed() {
        return accept.filter(last -> last.hasServed() && !last.listener().isClosed()).isPresent();
    }

    /** Returns the keys of the work that goes on at the end of a control run's pause. */
    List<String> keys() {
        if (accept.isPresent()) {
            return hasServed() && (entry.isEmpty() || accept.get().acceptsAgain()
                    || residents().anyMatch(this::waitsForWork)) ? List.of(WAITS) : List.of();
        }
        return residents().anyMatch(this::waitsForWork) ? List.of(WAITS) : recurs() ? List.of(RECURS) : List.of();
    }

    /** Returns whether the work goes on in a run with a fault. */
    boolean goesOn() {
        if (accept.isEmpty()) {
            return recurs() || residents().findAny().isPresent();
        }
        Calls.Listener listener = accept.get().listener();
        boolean isRunning = entry.isEmpty() ? thread.linked : recurs() || residents().findAny().isPresent();
        if (listener.isClosed()) {
            stateOfPort = Optional.of("is closed");
        } else if (listener.hasWaitingConnection() && thread.linked && (isAccepting || !isRunning)) {
            stateOfPort = Optional.of("has a connection that waits");
        } else {
            stateOfPort = Optional.of("is still open, but its thread has " + (thread.linked ? "left it" : "ended"))
                    .filter(_ -> !isRunning);
        }
        return stateOfPort.isEmpty() || accept.get().isFollowed();
    }

    /** Notes that the pause has ended, and the work has not gone on. */
    void stopped() {
        endOfPause = clock.now();
    }

    /** Returns whether it has stopped for good. A later call of the test may have started it again. */
    boolean hasStopped() {
        return endOfPause != Long.MAX_VALUE && accept.map(last -> !last.isFollowed())
                .orElseGet(() -> lastRun < endOfPause && residents().findAny().isEmpty());
    }

    /** Describes its listener; empty if it has none. */
    Optional<String> stateOfPort() {
        return accept.map(last -> "the listener on port %d %s, and %s never calls accept again"
                .formatted(last.listener().port(), stateOfPort.orElseThrow(), Location.brief(last.stack().place())));
    }
}

package dev.detsim.core.world.diagnostics;

import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.vm.Whereabouts;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.FileAlreadyExistsException;
import java.util.MissingResourceException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records wakeups and exceptions in a traced run. They connect the other events to a causal chain. */
public final class CausalLinks {
    /** A program that uses exceptions for control flow would spend the run walking stacks. */
    private static final int MOST_EXCEPTIONS = 20_000;

    private final Clock clock;
    private final Threads threads;
    private final EventLog events;
    private final StackFinder stacks;
    private final long placesFrom;
    private int exceptions;

    /** Creates the recorder of a run. It does nothing unless the run is traced. */
    public CausalLinks(Optional<RecordingPlan> plan, Clock clock, Threads threads, EventLog events) {
        this.clock = clock;
        this.threads = threads;
        this.events = events;
        stacks = new StackFinder(threads);
        placesFrom = plan.map(RecordingPlan::placesFrom).orElse(Long.MAX_VALUE);
    }

    /** Records that a thread becomes runnable. {@code waker} is null if a timer or a packet is the cause. */
    public void wakes(@Nullable SimThread waker, SimThread woken) {
        if (!events.isTraced()) {
            return;
        }
        Location location = Location.UNKNOWN;
        if (waker != null && waker == threads.running() && clock.steps() >= placesFrom) {
            Whereabouts where = stacks.whereabouts(waker);
            Optional<StackTraceElement> own = where.own();
            woken.requestedAt = own.orElse(waker.requestedAt);
            boolean isStart = woken.state.position() == 0;
            location = own.isPresent() && !isStart ? where.location() : location;
        }
        events.addLink((waker == null ? woken : waker).process.host().name(), waker,
                new Payload.Wakeup(ThreadReport.name(woken), location));
    }

    /** Records that the running thread creates an exception. A timeout is an event even in the event file and the trace viewer. */
    void throwing(SimThread thread, Throwable thrown, @Nullable String message) {
        if (!events.isTraced() || !isOfInterest(thrown) || ++exceptions > MOST_EXCEPTIONS) {
            return;
        }
        Location location = stacks.creationOfException(thread);
        String type = thrown.getClass().getName();
        var payload = new Payload.Thrown(type.substring(type.lastIndexOf('.') + 1)
                + (message == null ? "" : ": " + message.lines().findFirst().orElse("")), location);
        String node = thread.process.host().name();
        // The network has its own events for the errors of sockets, but a library can also create such an exception itself.
        boolean isOfNetwork = location.jdkCall().isPresent()
                && (thrown instanceof SocketTimeoutException || thrown instanceof SocketException);
        if (isOfNetwork || location.frame().filter(ProgramFrames::isOfProgram).isEmpty()) {
            return;
        }
        if (type.contains("Timeout")) {
            events.add(Kind.TIMEOUT, node, thread, () -> payload);
        } else {
            events.addLink(node, thread, payload);
        }
    }

    /** Leaves out errors, which fail the test by themselves, and the JDK's routine probing. */
    private static boolean isOfInterest(Throwable thrown) {
        return !(thrown instanceof Error || thrown instanceof ReflectiveOperationException
                || thrown instanceof FileAlreadyExistsException || thrown instanceof MissingResourceException
                || thrown.getClass().getName().equals("sun.nio.fs.UnixException"));
    }
}

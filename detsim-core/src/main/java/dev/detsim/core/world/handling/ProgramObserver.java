package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls.Peer;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Offers the main code's waits, callbacks and JDBC calls to a listing, and injects the fault that it returns. */
sealed class ProgramObserver extends DetsimObserver permits CaseObserver {
    /** Number of the calls of one method of a test that can get a fault. Each costs a stack trace, and most are no callback. */
    private static final int MOST_CALLBACKS = 32;
    /** The longest timeout that a case waits for. */
    private static final long LONGEST_TIMEOUT = TimeUnit.SECONDS.toNanos(120);

    private final CallListing listing;
    private final Batches batches = new Batches();
    /** The calls of each method in the running test. */
    private final Map<String, Integer> callbacks = new HashMap<>(); // never iterated
    /** The methods that have had their maximum, by the hash of their name, which is a constant. They need no real mode. */
    private final @Nullable String[] exhausted = new String[256];

    ProgramObserver(CallListing listing) {
        this.listing = listing;
    }

    /** Notes that a test starts. Call it in real mode. */
    final void testStarts() {
        callbacks.clear();
        Arrays.fill(exhausted, null);
    }

    /** Makes the running thread's wait time out. It is called in real mode. */
    void expire(SimThread waiting, long nanos) {
    }

    @Override
    public void blocks(long timeoutNanos) {
        offerInterrupt(this::waitOf);
        if (timeoutNanos > 0 && timeoutNanos <= LONGEST_TIMEOUT
                && offer(SystemCall.TIMED_WAIT, "", thread -> waitOf(thread).filter(stack -> !stack.isSleeping()))) {
            listing.note(thread -> expire(thread, timeoutNanos));
        }
    }

    @Override
    public void entersChannel() {
        offerInterrupt(_ -> Optional.of(listing.code.here()));
    }

    private void offerInterrupt(Function<SimThread, Optional<OwnStack>> stack) {
        if (offer(SystemCall.WAIT, "", thread -> stack.apply(thread).filter(own -> !own.callers().isEmpty()))) {
            DetsimThreadHooks.currentThread().interrupt();
        }
    }

    /** Returns the stack of a thread that waits in a method which an interrupt ends. */
    final Optional<OwnStack> waitOf(SimThread thread) {
        return thread.awaitsDevice ? Optional.empty()
                : Optional.of(listing.code.here()).filter(OwnStack::isInterruptible);
    }

    /** A callback throws when it has done its work, so that the test fails only if the main code then leaves out other work. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public void returns(String method) {
        if (exhausted[slotOf(method)] != method && offer(SystemCall.CALLBACK, method,
                _ -> isDue(method) ? listing.code.belowCallback() : Optional.empty())) {
            throw new RuntimeException(CallError.EXCEPTION.message());
        }
    }

    private int slotOf(String method) {
        return method.hashCode() & (exhausted.length - 1);
    }

    private boolean isDue(String method) {
        boolean isDue = callbacks.merge(method, 1, Integer::sum) <= MOST_CALLBACKS
                && listing.code.isTest(method.substring(0, method.lastIndexOf('.')));
        if (!isDue) {
            exhausted[slotOf(method)] = method;
        }
        return isDue;
    }

    @Override
    public void callsJdbc(@Nullable Object receiver, String method) throws SQLException {
        if (receiver instanceof Statement statement && method.endsWith("Batch")) {
            callsBatch(statement, method);
        } else if (receiver != null) {
            offerJdbc(method, () -> DatabaseErrors.ofCall(receiver, method));
        }
    }

    /** A driver does not send an empty batch, so that cannot fail. */
    private void callsBatch(Statement statement, String method) throws SQLException {
        if (method.equals("addBatch")) {
            listing.note(_ -> batches.addRow(statement));
            return;
        }
        int rows = listing.observe(_ -> Optional.of(batches.take(statement))).orElse(0);
        if (rows > 0 && !method.equals("clearBatch")) {
            offerJdbc(method, () -> DatabaseErrors.ofBatch(statement, rows));
        }
    }

    /** Only a connection can raise its driver's exception, so {@code getConnection} fails after its work. */
    @Override
    public final void connected(Object result) throws SQLException {
        if (result instanceof Connection connection) {
            offerJdbc("getConnection", () -> DatabaseErrors.ofConnecting(connection));
            obtained(connection);
        }
    }

    /** Notes a connection that the program gets. */
    void obtained(Connection connection) {
    }

    private void offerJdbc(String method, Supplier<SQLException> error) throws SQLException {
        if (listing.errorOf(new IoCall(SystemCall.JDBC, method, Peer.NONE)).isPresent()) {
            throw listing.raise(error);
        }
    }

    private boolean offer(SystemCall call, String subject, Function<SimThread, Optional<OwnStack>> stack) {
        return listing.errorOf(new IoCall(call, subject, Peer.NONE),
                thread -> stack.apply(thread).map(own -> new Delegations.Origin(thread, own, Optional.empty())))
                .isPresent();
    }

    @Override
    public void calls(@Nullable Object receiver, String site) {
    }

    @Override
    public void gets(Object result, String site) {
    }

    @Override
    public void isTold(Throwable thrown) {
    }

    @Override
    public void acquired(Object synchronizer, String what) {
    }

    @Override
    public void releases(Object synchronizer) {
    }
}

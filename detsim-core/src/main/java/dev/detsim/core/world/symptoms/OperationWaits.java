package dev.detsim.core.world.symptoms;

import dev.detsim.core.driver.Host;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.symptoms.Excuses.Unexplained;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations of a workload that keep waiting after their process was told that their connection has ended.
 *
 * <p>An operation's connection is the last one that its thread has used, or else the first one that its process has used since it began.
 * A client may resend the request, or queue it until it has reconnected. The wait therefore counts only with evidence against that: the process
 * sends nothing any more, or a later operation of the same kind for the same node ends long before this one. Times are in virtual nanoseconds.
 */
@SuppressWarnings("ReferenceEquality") // Threads, processes and connections have only an identity.
public final class OperationWaits {
    /** A shorter wait is not judged. Injected delays take at most about half of this. */
    private static final long LONG = TimeUnit.MILLISECONDS.toNanos(750);
    private static final long NEVER = Long.MAX_VALUE;

    private final Clock clock;
    private final Excuses excuses;
    /** The latest operation of each client, in the order of their starts. */
    private final List<Call> calls = new ArrayList<>();

    /** One operation. */
    static final class Call {
        final String kind;
        final long start;
        private final String client;
        private final SimThread thread;
        private @Nullable Object connection;
        /** The node at the other end of its connection, or else that of its client's previous operation. */
        private String peer;
        private boolean isOver;
        private long toldAt = NEVER;
        /** The first times after that at which its process has sent anything, and a later operation has failed or succeeded. */
        private long sentAt = NEVER;
        private long rejectedAt = NEVER;
        private long answeredAt = NEVER;

        private Call(String client, String kind, SimThread thread, long start, String peer) {
            this.client = client;
            this.kind = kind;
            this.thread = thread;
            this.start = start;
            this.peer = peer;
        }

        private void uses(Object next, Host host) {
            connection = next;
            peer = host.name();
            toldAt = NEVER;
            sentAt = NEVER;
            rejectedAt = NEVER;
            answeredAt = NEVER;
        }
    }

    OperationWaits(Clock clock, Excuses excuses) {
        this.clock = clock;
        this.excuses = excuses;
    }

    void starts(SimThread thread, String client, String kind) {
        String peer = "";
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i).client.equals(client)) {
                peer = calls.remove(i).peer;
                break;
            }
        }
        calls.add(new Call(client, kind, thread, clock.now(), peer));
    }

    /** Returns the operation that a thread is performing, or null. */
    @Nullable
    Call of(SimThread thread) {
        for (Call call : calls) {
            if (call.thread == thread && !call.isOver) {
                return call;
            }
        }
        return null;
    }

    /** Notes that a thread opens a TCP connection, or writes to it. */
    public void sends(SimThread thread, Object connection, Host peer) {
        Call owner = null;
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if (!call.isOver && call.thread.process == thread.process) {
                call.sentAt = call.toldAt == NEVER ? NEVER : Math.min(call.sentAt, clock.now());
                boolean isFree = call.connection == null && (owner == null || owner.thread != thread);
                owner = isFree || call.thread == thread ? call : owner;
            }
        }
        if (owner != null) {
            owner.uses(connection, peer);
        }
    }

    /** Notes that a call on a connection has reported its end. */
    public void reportsEnd(Object connection) {
        for (Call call : calls) {
            if (call.connection == connection) {
                call.toldAt = Math.min(call.toldAt, clock.now());
            }
        }
    }

    /** Ends an operation, and returns whether it has kept waiting without a reason after the end of its connection. */
    Optional<Unexplained> end(Call call, boolean isSuccess) {
        call.isOver = true;
        for (Call earlier : calls) {
            if (earlier.toldAt <= call.start && earlier.kind.equals(call.kind) && earlier.peer.equals(call.peer)) {
                earlier.answeredAt = Math.min(earlier.answeredAt, isSuccess ? clock.now() : NEVER);
                earlier.rejectedAt = Math.min(earlier.rejectedAt, isSuccess ? NEVER : clock.now());
            }
        }
        if (call.toldAt > clock.now() - LONG) {
            return Optional.empty();
        }
        // An earlier fault counts too, because the operation may really be waiting on another connection.
        long until = excuses.unexplainedUntil(call.start);
        return evidence(call, isSuccess, until).map(evidence -> excuses.ofWait(call.start, until,
                "its process was told that the connection with [" + call.peer + "] had ended, and it waited another "
                        + Durations.text(clock.now() - call.toldAt) + ", while " + evidence));
    }

    /** An operation that succeeds was resent, which explains its wait unless the client rejects other operations. */
    private static Optional<String> evidence(Call call, boolean isSuccess, long until) {
        if (isLongBefore(call.rejectedAt, call, until)) {
            return Optional.of("a later operation failed without such a wait");
        }
        if (!isSuccess && isLongBefore(call.answeredAt, call, until)) {
            return Optional.of("that node answered a later operation");
        }
        return Optional.of("the process sent nothing")
                .filter(_ -> !isSuccess && call.sentAt == NEVER && until - call.toldAt >= LONG);
    }

    /** With exponential backoff, a retry can come twice as late as the time at which it would have ended the wait. */
    private static boolean isLongBefore(long time, Call call, long until) {
        return time < until && until - call.toldAt >= 2 * (time - call.toldAt) + LONG;
    }
}

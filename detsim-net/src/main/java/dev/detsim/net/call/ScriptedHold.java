package dev.detsim.net.call;

import static java.util.Objects.requireNonNull;

import dev.detsim.Call;
import dev.detsim.CallHold;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.FaultChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One hold of a {@link CallScript}. For reports, it is a fault that begins with its first message. */
final class ScriptedHold implements CallHold {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final SelectedCalls selection;
    private final Scope scope;
    private final DriverContext context;
    private final String name;
    private final WaitQueue waiting;
    /** The number of calls that had begun before the hold. */
    private final int earlierCalls;
    private final List<Passage> held = new ArrayList<>();
    private @Nullable Call first;
    private boolean isOver;
    private boolean hasFailed;

    /** The messages of the selected calls that a hold takes. */
    enum Scope {
        NEXT_REQUEST("the next request"), NEXT_REPLY("the next reply"), ALL_REQUESTS("all requests");

        private final String words;

        Scope(String words) {
            this.words = words;
        }
    }

    ScriptedHold(SelectedCalls selection, Scope scope) {
        this.selection = selection;
        this.scope = scope;
        context = selection.script().context;
        name = scope.words + " of " + selection.name();
        waiting = context.newWaitQueue(() -> new Reason(name, false, true));
        earlierCalls = selection.script().callCount();
    }

    /** Returns whether it could take a message whose content is not known yet. */
    boolean maySelect(Passage passage) {
        return passage.isReply == (scope == Scope.NEXT_REPLY) && selection.route().test(passage.call);
    }

    /** Holds a complete message if it selects it, and returns whether it does. */
    boolean take(Passage passage) {
        if (!maySelect(passage) || !selection.content().test(passage.call)) {
            return false;
        }
        passage.isHeld = true;
        held.add(passage);
        if (first == null) {
            first = passage.call;
            note(true);
            context.impacts().track(description());
            waiting.signalAll();
        }
        context.impacts().disrupts(description(), passage.call.caller(), passage.call.target());
        if (scope != Scope.ALL_REQUESTS) {
            selection.script().close(this);
        }
        return true;
    }

    private String description() {
        return "hold on " + (scope == Scope.ALL_REQUESTS ? name
                : (scope == Scope.NEXT_REPLY ? "the reply of " : "") + first);
    }

    private void note(boolean begins) {
        context.fold(Kind.FAULT, begins ? 1 : 0);
        String description = description();
        context.emit(Kind.FAULT, () -> new FaultChange(description, begins, Optional.empty()));
    }

    @Override
    public Call await() throws InterruptedException {
        return await(DEFAULT_TIMEOUT);
    }

    @Override
    public Call await(Duration timeout) throws InterruptedException {
        long nanos = TimeUnit.NANOSECONDS.convert(requireNonNull(timeout, "timeout [null]: expected a duration"));
        long end = context.now() + Math.clamp(nanos, 0, Long.MAX_VALUE - context.now());
        while (first == null && !isOver && context.now() < end) {
            waiting.await(end == Long.MAX_VALUE ? end : end - context.now(), true);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return requireMessage(isOver ? "before it ended" : "within " + Durations.text(Math.max(0, nanos)));
    }

    @Override
    public void release() {
        requireMessage("before release(); call await() first");
        close();
    }

    @Override
    public void drop() {
        requireMessage("before drop(); call await() first");
        if (isOver) {
            throw new IllegalStateException("drop() of the hold on [" + name
                    + "], which has ended: expected a hold that still has its message; call it before release, close or heal");
        }
        for (Passage passage : held) {
            context.event(Kind.FAULT,
                    () -> "the test drops " + (passage.isReply ? "the reply of " : "") + passage.call);
            passage.drop.run();
        }
        close();
    }

    @Override
    public void close() {
        if (isOver) {
            return;
        }
        isOver = true;
        if (first != null) {
            note(false);
        }
        waiting.signalAll();
        held.forEach(passage -> passage.isHeld = false);
        held.clear();
        selection.script().close(this);
    }

    /** Returns whether neither {@link CallScript#heal} nor {@link #verify} has anything left to do. */
    boolean isSettled() {
        return isOver && (first != null || hasFailed);
    }

    void verify() {
        if (!hasFailed) {
            requireMessage("in the whole test");
        }
    }

    private Call requireMessage(String when) {
        if (first == null) {
            hasFailed = true;
            throw new AssertionError("the hold on [" + name + "] got no message " + when + ". "
                    + RealMode.get(() -> CallList.text(selection, earlierCalls)));
        }
        return first;
    }
}

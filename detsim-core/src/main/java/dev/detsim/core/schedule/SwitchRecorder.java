package dev.detsim.core.schedule;

import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.trace.Point;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A schedule that keeps how another one differs from a calm one, as hold-ups: a calm schedule with these takes the same turns. */
public final class SwitchRecorder extends WatchedSchedule {
    /** A run with more is not made smaller in time. */
    private static final int MOST = 20_000;
    private final CalmStrategy calm;
    private final List<HoldUp> holdUps = new ArrayList<>();
    private @Nullable ThreadState last;

    /** Nothing was decided yet. */
    public SwitchRecorder(Schedule decides) {
        super(decides);
        calm = new CalmStrategy(decides.speeds());
    }

    /** All so far. */
    public List<HoldUp> holdUps() {
        return List.copyOf(holdUps);
    }

    /** The thread is held up at its last point. */
    public void heldUp(ThreadState thread, HoldUp holdUp) {
        add(holdUp.visit().isPresent() ? holdUp : holdUp.at(thread.id(), thread.position()));
    }

    private void add(HoldUp holdUp) {
        if (holdUps.size() < MOST) {
            holdUps.add(holdUp);
        }
    }

    @Override
    public @Nullable ThreadState next(ReadySet ready, @Nullable ThreadState running) {
        ThreadState next = super.next(ready, running);
        if (running == null && next != null) {
            note(ready, next);
        }
        return next;
    }

    private void note(ReadySet ready, ThreadState next) {
        ThreadState before = last;
        ThreadState calmNext =
                before != null && ready.contains(before) && isAtPoint(before) ? before : calm.first(ready);
        if (next != calmNext) {
            add(HoldUp.of(calmNext.id(), calmNext.position() + (isAtPoint(calmNext) ? 0 : 1), next.id()));
            calm.takes(calmNext);
        }
        calm.takes(next);
        last = next;
    }

    /** Whether it could simply have gone on; else it goes on to its next point before it can make room again. */
    private static boolean isAtPoint(ThreadState thread) {
        return thread.at != Point.GO_ON && thread.at != Point.YIELD;
    }
}

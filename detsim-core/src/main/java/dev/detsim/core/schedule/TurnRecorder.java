package dev.detsim.core.schedule;

import dev.detsim.core.plan.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A schedule that keeps what another one decides, as turns that can be replayed. */
public final class TurnRecorder extends WatchedSchedule {
    private final List<Turn> turns = new ArrayList<>();
    private final int most;
    private String thread = "";
    private int nanos;
    private int points;

    /** Nothing was decided yet. It gives up if there are more than {@code most} turns. */
    public TurnRecorder(Schedule decides, int most) {
        super(decides);
        this.most = most;
    }

    /** All turns so far; empty if there were too many. */
    public Optional<List<Turn>> turns() {
        end();
        return turns.size() > most ? Optional.empty() : Optional.of(List.copyOf(turns));
    }

    private void end() {
        if (!thread.isEmpty() && turns.size() <= most) {
            turns.add(new Turn(thread, nanos, points));
        }
        thread = "";
        points = 0;
    }

    @Override
    public @Nullable ThreadState next(ReadySet ready, @Nullable ThreadState running) {
        ThreadState next = super.next(ready, running);
        if (running == null) {
            end();
            thread = next.id();
        } else if (next == running) {
            points++;
        }
        return next;
    }

    @Override
    public int stepTime(ThreadState of) {
        nanos = super.stepTime(of);
        return nanos;
    }
}

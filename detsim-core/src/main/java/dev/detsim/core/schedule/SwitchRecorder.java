package dev.detsim.core.schedule;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records how a schedule differs from a calm one. A calm schedule with the recorded delays and preemptions takes the same turns. */
public final class SwitchRecorder extends WatchedSchedule {
    /** A run with more is not made smaller in time. */
    private static final int MOST = 20_000;
    private final CalmStrategy calm;
    private final List<Supplier<Delay>> delays = new ArrayList<>();
    private @Nullable ThreadState last;

    /** Nothing was decided yet. */
    public SwitchRecorder(Schedule decides) {
        super(decides);
        calm = new CalmStrategy(decides.speeds());
    }

    /** Returns the delays and preemptions, after the run has ended. */
    public List<Delay> delays() {
        return delays.stream().map(Supplier::get).toList();
    }

    /** Records a delay, whose position is named after the run. */
    public void add(Supplier<Delay> delay) {
        if (delays.size() < MOST) {
            delays.add(delay);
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
        ThreadState calmNext = calm.choiceAfter(last, ready);
        if (next != calmNext) {
            // The calm run reaches this point earlier than this run does, so its visit number is not known here.
            var at = new Hint.ThreadPoint(calmNext.id(),
                    calmNext.position() + (CalmStrategy.isAtPoint(calmNext) ? 0 : 1));
            add(() -> Delay.preemption(at, next.id()));
            calm.takes(calmNext);
        }
        calm.takes(next);
        last = next;
    }
}

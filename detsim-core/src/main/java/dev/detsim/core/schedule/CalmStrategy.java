package dev.detsim.core.schedule;

import dev.detsim.core.trace.Point;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Threads go on until they wait for something; then comes the one whose last turn was the longest ago. So each other switch is one that a
 * plan has asked for, and nothing is drawn: to leave one of them out does not change the others.
 */
final class CalmStrategy implements Strategy, Pace {
    private final NodeSpeeds speeds;
    /** When each thread had its last turn, by its number: a count of all turns. */
    private long[] lastTurns = new long[64];
    private long turns;
    private @Nullable ThreadState last;

    CalmStrategy(NodeSpeeds speeds) {
        this.speeds = speeds;
    }

    @Override
    public @Nullable ThreadState next(ReadySet ready, @Nullable ThreadState running) {
        if (running != null) {
            return running.at == Point.YIELD ? null : running;
        }
        ThreadState next = last == null ? null : last.successorIn(ready);
        ThreadState chosen = next == null ? first(ready) : next;
        takes(chosen);
        return chosen;
    }

    /** The thread has a turn. */
    void takes(ThreadState chosen) {
        if (chosen.number >= lastTurns.length) {
            lastTurns = Arrays.copyOf(lastTurns, 2 * chosen.number);
        }
        lastTurns[chosen.number] = ++turns;
        last = chosen;
    }

    /** Returns the thread that this strategy would run after another strategy has ended the step of {@code previous}. */
    ThreadState choiceAfter(@Nullable ThreadState previous, ReadySet ready) {
        return previous != null && ready.contains(previous) && isAtPoint(previous) ? previous : first(ready);
    }

    /** Returns whether a thread was preempted at a point where it could have kept running. */
    static boolean isAtPoint(ThreadState thread) {
        return thread.at != Point.GO_ON && thread.at != Point.YIELD;
    }

    /** The one that has waited the longest for its turn. */
    ThreadState first(ReadySet ready) {
        ThreadState first = ready.get(0);
        for (int i = 1; i < ready.size(); i++) {
            ThreadState other = ready.get(i);
            first = isBefore(other, first) ? other : first;
        }
        return first;
    }

    boolean isBefore(ThreadState one, ThreadState other) {
        long difference = lastTurn(one) - lastTurn(other);
        return difference < 0 || difference == 0 && one.number < other.number;
    }

    /** 0 if it has had none. */
    private long lastTurn(ThreadState thread) {
        return thread.number < lastTurns.length ? lastTurns[thread.number] : 0;
    }

    @Override
    public ThreadState mounted(ReadySet queue, @Nullable ThreadState yielding) {
        return first(queue);
    }

    /** As long as a drawn one takes on average. */
    @Override
    public int stepTime(ThreadState thread) {
        return speeds.least(thread) * 3 / 2;
    }
}

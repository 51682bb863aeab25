package dev.detsim.core.schedule;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.schedule.Turns.Move;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.Trace;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A world without threads: each is a list of acts. The loop is that of a real world, with nothing but the model of who runs next, so that a
 * test takes milliseconds. There are two processes and one monitor.
 */
final class Play {
    private static final long MICRO = 1_000;
    private static final int MANY = 100;
    final Clock clock = new Clock();
    final List<Done> done = new ArrayList<>();
    private final Trace trace = new Trace();
    private final List<ProcessState> processes = List.of(new ProcessState("a", 1), new ProcessState("b", 1));
    private final List<Actor> actors = new ArrayList<>();
    private final List<Actor> parked = new ArrayList<>();
    private final List<Actor> entering = new ArrayList<>();
    private final Turns turns;
    private final Way way;
    private @Nullable Actor owner;

    /** How a thread makes room. */
    enum Way {
        /** The loop chooses, always. */
        LOOP,
        /** The thread chooses its successor on the spot where that is allowed. */
        SHORT_CUT,
        /** A mistake: it always does. */
        CARELESS
    }

    /** What a thread does. */
    enum Verb {
        POINT, YIELD, SLEEP, PARK, UNPARK, LOCK, UNLOCK, WORK, POLL, PAUSE, HOLD_UP, CANCEL_DELAYS, PIN, UNPIN, CALL,
        RETURN
    }

    /** An act, with a number of microseconds, of hundreds of reads of the clock, or of a process. */
    record Act(Verb verb, int amount) {
        static final Act YIELD = new Act(Verb.YIELD, 0);
    }

    /** What has happened, and when. */
    record Done(int thread, Act act, long nanos) {
    }

    private static final class Actor extends ThreadState {
        private final Supplier<@Nullable Act> body;
        private boolean isPinned;

        Actor(int number, ProcessState process, Supplier<@Nullable Act> body) {
            super(number, process, number);
            this.body = body;
        }
    }

    Play(Schedule schedule, Way way) {
        turns = new Turns(schedule, clock, trace, this::isAnyFreed);
        this.way = way;
    }

    /** Under the schedule of a seed. */
    static Play of(long seed) {
        return new Play(Schedule.of(RunPlan.of(seed)), Way.SHORT_CUT);
    }

    /** With one more thread; the first is in the first process, the second in the second, and so on. */
    Play with(Supplier<@Nullable Act> body) {
        Actor actor = new Actor(actors.size(), processes.get(actors.size() % processes.size()), body);
        actors.add(actor);
        turns.created(actor);
        return this;
    }

    /** With a virtual thread that does this, and needs one of {@code carriers}. */
    Play with(Carriers carriers, List<Act> acts) {
        with(acts);
        actors.getLast().runsOn(carriers);
        return this;
    }

    /** With a thread that does this. */
    Play with(List<Act> acts) {
        Iterator<Act> left = acts.iterator();
        return with(() -> left.hasNext() ? left.next() : null);
    }

    /** Runs until nothing happens any more. */
    Play run() {
        actors.forEach(turns::ready);
        Move move = turns.next(false);
        while (move != Move.STALL) {
            if (move == Move.RUN) {
                Actor actor = (Actor) turns.take();
                step(actor);
                turns.stepEnded(actor, actor.isPinned);
            } else {
                clock.runTimer();
            }
            deliver();
            move = turns.next(false);
        }
        return this;
    }

    long steps() {
        return turns.steps();
    }

    long hash() {
        return trace.hash();
    }

    private void step(Actor a) {
        a.goesOn();
        for (Act act = a.body.get(); act != null; act = a.body.get()) {
            done.add(new Done(a.number, act, clock.now()));
            if (!goesOn(a, act)) {
                return;
            }
        }
        turns.ended(a);
    }

    /** False if the step ends. */
    private boolean goesOn(Actor a, Act act) {
        return switch (act.verb) {
            case POINT -> passes(a);
            case YIELD -> yields(a);
            case SLEEP -> sleeps(a, act.amount);
            case PARK -> !parked.add(a);
            case UNPARK -> {
                parked.forEach(turns::ready);
                parked.clear();
                yield passes(a);
            }
            case LOCK -> locks(a);
            case UNLOCK -> unlocks(a);
            case WORK -> turns.completesAtOnce(a, act.amount * MICRO) || sleeps(a, act.amount);
            case POLL -> !polls(a, act.amount * MANY) || yields(a);
            case PIN, UNPIN -> {
                a.isPinned = act.verb == Verb.PIN;
                yield true;
            }
            case CALL, RETURN -> {
                turns.blocksCarrier(a, act.verb == Verb.CALL);
                yield true;
            }
            case PAUSE -> pauses(a, processes.get(act.amount % processes.size()), act.amount);
            case CANCEL_DELAYS -> {
                actors.forEach(turns::cancelDelay);
                yield true;
            }
            case HOLD_UP -> {
                a.holdUp(act.amount * MICRO);
                yield leaves(a);
            }
        };
    }

    private boolean passes(Actor a) {
        return !turns.makesRoom(a, Point.UNLOCK) || makesRoom(a);
    }

    private boolean yields(Actor a) {
        turns.cpu().waiting(a, CpuTime.YIELD_NANOS);
        a.yields();
        a.yieldsCarrier();
        return makesRoom(a);
    }

    private boolean makesRoom(Actor a) {
        if (way == Way.LOOP || way == Way.SHORT_CUT && !turns.mayChoose(a)) {
            return leaves(a);
        }
        boolean next = turns.isNext(a);
        if (next) {
            a.goesOn();
        }
        return next;
    }

    private boolean leaves(Actor a) {
        turns.ready(a);
        return false;
    }

    private boolean sleeps(Actor a, int micros) {
        clock.after(micros * MICRO, () -> turns.ready(a));
        return false;
    }

    /** Whether so many reads of the clock show that the step is a loop. */
    private boolean polls(Actor a, int reads) {
        turns.cpu().work(a, (long) reads * CpuTime.CLOCK_READ_NANOS);
        return turns.isSliceOver(a);
    }

    private boolean locks(Actor a) {
        if (owner == null || owner == a) {
            owner = a;
            return true;
        }
        turns.blocked(a);
        entering.add(a);
        return false;
    }

    private boolean unlocks(Actor a) {
        owner = owner == a ? null : owner;
        return true;
    }

    private boolean isAnyFreed() {
        return owner == null && !entering.isEmpty();
    }

    /** After a step, who waits for a free monitor gets it. */
    private void deliver() {
        if (isAnyFreed()) {
            owner = entering.removeFirst();
            turns.leftMonitor(owner);
            turns.ready(owner);
        }
    }

    private boolean pauses(Actor a, ProcessState process, int micros) {
        turns.pause(process);
        clock.after(micros * MICRO, () -> turns.resume(process));
        return a.process != process || yields(a);
    }
}

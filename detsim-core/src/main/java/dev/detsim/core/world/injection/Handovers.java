package dev.detsim.core.world.injection;

import dev.detsim.core.schedule.DelayBudget;
import dev.detsim.core.trace.Handover;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.Site;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.ThreadReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records the order in which threads take over from each other during some operations, or imposes such an order on a non-preemptive run. A
 * thread that arrives too early waits. Each wait is recorded as an ordinary delay, so that a plan can repeat the run.
 */
public final class Handovers {
    private static final int MOST = 1_000;
    /** Each visit costs a stack trace. */
    private static final int MOST_VISITS = 20_000;
    /** The nanoseconds for which a thread waits for an overdue handover. The code of that one may no longer be reached. */
    private static final long GRACE = 500_000;
    private static final int YIELD = Site.of(Point.YIELD).id();

    private final Handover.Script script;
    private final Stepper stepper;
    private final Choices choices;
    private final List<Handover> recorded = new ArrayList<>();
    private final List<Handover> coming;
    /** The actors by the numbers of their threads. */
    private final Map<Integer, Actor> actors = new TreeMap<>();
    private final Map<Handover, Actor> waiting = new LinkedHashMap<>();
    /** The virtual time at which the wait for each handover has ended. */
    private final Map<Handover, Long> released = new LinkedHashMap<>();
    private boolean hasStarted;
    private int passed;

    private int lastThread = -1;

    private static final class Actor {
        private final SimThread thread;
        private final String name;
        private final boolean takesPart;
        private final Map<Integer, Integer> visits = new TreeMap<>();
        private int lastSite;
        /** Whether it could still run when another actor last took over from it. */
        private boolean isStopped;
        private long stopsAtLastSite;

        Actor(SimThread thread, String name, boolean takesPart) {
            this.thread = thread;
            this.name = name;
            this.takesPart = takesPart;
        }

        Handover at(int site, long nanos) {
            return new Handover(name, site, visits.getOrDefault(site, 0), nanos);
        }
    }

    Handovers(Handover.Script script, Stepper stepper, Choices choices) {
        this.script = script;
        this.stepper = stepper;
        this.choices = choices;
        coming = new ArrayList<>(script.order().orElse(List.of()));
    }

    /** Notes that a thread works on an operation from now on. */
    public void performs(SimThread thread, String operation) {
        Actor former = actors.get(thread.number);
        if (former == null || !former.name.equals(operation)) {
            actors.put(thread.number, new Actor(thread, operation, script.operations().contains(operation)));
            hasStarted |= script.operations().contains(operation);
        }
    }

    /** Returns whether {@link #pass} must be called before every access. */
    boolean isActive() {
        return hasStarted && passed < MOST_VISITS
                && (script.order().isEmpty() ? recorded.size() < MOST : !coming.isEmpty());
    }

    /** Counts the current visit of the running thread, which waits here if it is not its turn. */
    void pass(SimThread thread) {
        if (!isActive() || thread.positions == null || thread.dead) {
            return;
        }
        int instruction = thread.positions.current().site();
        Actor actor = actors.computeIfAbsent(thread.number, _ -> new Actor(thread, ThreadReport.name(thread),
                !DetsimOrigin.isWorkload(thread.visible().getClass().getName())));
        if (!actor.takesPart || instruction == YIELD) {
            return;
        }
        int site = inContext(instruction);
        passed++;
        if (script.order().isEmpty()) {
            record(actor, site);
        } else {
            int visit = actor.visits.merge(site, 1, Integer::sum);
            coming.stream()
                    .filter(each -> each.site() == site && each.visit() == visit && each.actor().equals(actor.name))
                    .findFirst().ifPresent(own -> await(actor, own));
        }
    }

    /** Returns a hash of an instruction and its callers. Additional work, as after a cache miss, then leaves the other visit numbers alone. */
    private static int inContext(int instruction) {
        DetsimMode.enterReal();
        try {
            return Stream.of(new Throwable().getStackTrace()).filter(frame -> !ThreadReport.isOurs(frame))
                    .mapToInt(frame -> frame.getMethodName().hashCode() + frame.getLineNumber())
                    .reduce(instruction, (hash, frame) -> 31 * hash + frame);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** A thread that was stopped has taken over at its previous visit, and one that was blocked does so at this one. */
    private void record(Actor actor, int site) {
        boolean wasStopped = !actor.visits.isEmpty() && actor.thread.state.stops > actor.stopsAtLastSite;
        Handover previous = actor.at(actor.lastSite, stepper.clock.now());
        actor.visits.merge(site, 1, Integer::sum);
        if (lastThread != actor.thread.number) {
            append(wasStopped ? previous : actor.at(site, stepper.clock.now()));
            Optional.ofNullable(actors.get(lastThread))
                    .ifPresent(last -> last.isStopped = last.thread.state.isReady() || last.thread.state.isPutOff());
        }
        lastThread = actor.thread.number;
        actor.lastSite = site;
        actor.stopsAtLastSite = actor.thread.state.stops;
    }

    private void await(Actor actor, Handover own) {
        SimThread thread = actor.thread;
        long start = stepper.clock.now();
        coming.subList(0, coming.indexOf(own)).removeIf(missed -> missed.actor().equals(actor.name));
        waiting.put(own, actor);
        releaseFirst();
        if (coming.indexOf(own) > 0) {
            choices.waits(thread, () -> Math.max(1, released.getOrDefault(own, stepper.clock.now() + GRACE) - start));
        }
        // A longer delay than a seed can inject could make a correct program time out too.
        long due = Math.min(own.nanos(), start + DelayBudget.CAPACITY);
        while (coming.indexOf(own) > 0 && !thread.dead) {
            int left = coming.size();
            long end = Math.max(stepper.clock.now(), due) + GRACE;
            stepper.putOff(thread, end - stepper.clock.now());
            if (coming.size() == left && stepper.clock.now() >= end) {
                coming.subList(0, (int) coming.stream().takeWhile(each -> !waiting.containsKey(each)).count()).clear();
                releaseFirst();
            }
        }

        waiting.remove(own);
        coming.remove(own);
        releaseFirst();
    }

    /** Makes the thread of the next handover runnable. It runs when the current one waits. */
    private void releaseFirst() {
        Actor next = coming.isEmpty() ? null : waiting.remove(coming.getFirst());
        if (next != null) {
            released.put(coming.getFirst(), stepper.clock.now());
            stepper.turns.cancelDelay(next.thread.state);
        }
    }

    /** Returns the handovers that were recorded. The threads that were stopped when the run ended come last. */
    public List<Handover> recorded() {
        var stopped = actors.values().stream().filter(actor -> actor.isStopped && actor.thread.number != lastThread)
                .map(actor -> actor.at(actor.lastSite, stepper.clock.now()));
        stopped.forEach(this::append);
        return List.copyOf(recorded);
    }

    private void append(Handover next) {
        recorded.removeIf(each -> each.equals(new Handover(next.actor(), next.site(), next.visit(), each.nanos())));
        recorded.add(next);
    }
}

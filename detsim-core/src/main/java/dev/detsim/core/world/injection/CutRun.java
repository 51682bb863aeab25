package dev.detsim.core.world.injection;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.plan.Cut;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Position;
import dev.detsim.core.schedule.CutStrategy;
import dev.detsim.core.schedule.PositionTracker;
import dev.detsim.core.trace.CutResult;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.Stop;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out the {@link Cut} of a plan: it finds the last decision before the cut, and stops and releases a thread after it. */
final class CutRun {
    /** The number of points before a release at which stacks are taken, because the last ones may be outside the program. */
    private static final int STACKS_BEFORE_RELEASE = 64;

    /** The number of points before and after a release whose classes are reported. */
    private static final int POINTS_NEAR_RELEASE = 512;

    private final Cut cut;
    private final CutStrategy strategy;
    private final Threads threads;
    private final Stepper stepper;
    private final EventLog events;
    private final Positions positions;
    private final StackFinder stacks;

    private long pointsInLastStep;
    private @Nullable Stop decision;
    private boolean hasPassedCut;
    private final List<Supplier<Position>> nearRelease = new ArrayList<>();
    private long ownPoints;
    private long otherPoints;
    private @Nullable SimThread victim;
    private boolean isStopped;
    // Sites have names only after the run.
    private @Nullable Supplier<ThreadStack> stopped;
    private @Nullable Supplier<ThreadStack> overtaking;
    private @Nullable Supplier<Delay> stopAsDelay;

    CutRun(Cut cut, Choices choices, Threads threads, Stepper stepper, EventLog events) {
        this.cut = cut;
        strategy = requireNonNull(choices.cutStrategy);
        positions = choices.positions;
        this.threads = threads;
        this.stepper = stepper;
        this.events = events;
        stacks = new StackFinder(threads);
    }

    /** Returns whether the run has reached its cut. */
    boolean isPast() {
        return stepper.clock.steps() >= cut.step();
    }

    /** Returns whether {@link #pass} must be called before every access. */
    boolean countsAccesses() {
        return isLastStep() || (isPast()
                && (!hasPassedCut || (cut.stop().isPresent() && (victim == null || isStopped || isNearRelease()))));
    }

    private boolean isNearRelease() {
        return positions.namesDelays() && victim != null && nearRelease.size() < 2 * POINTS_NEAR_RELEASE
                && cut.release().filter(release -> !isStopped || otherPoints > release - POINTS_NEAR_RELEASE)
                        .isPresent();
    }

    private boolean isLastStep() {
        return stepper.clock.steps() == cut.step() - 1;
    }

    /** Notes a delay that begins before the cut. */
    void delayed(SimThread thread, Delay delay) {
        if (isLastStep() && delay.nanos() > 0) {
            decision = new Stop(thread.state.id(), pointsInLastStep, delay.nanos(), Optional.empty());
        }
    }

    /** Counts an access or a scheduling point of the running thread, and stops or releases a thread if the cut says so. */
    void pass(SimThread running) {
        if (isLastStep()) {
            pointsInLastStep++;
        }
        if (!isPast() || running.dead) {
            return;
        }
        if (!hasPassedCut) {
            hasPassedCut = true;
            atCut();
        }
        if (isNearRelease() && running.positions != null) {
            nearRelease.add(positions.name(running.positions.current()));
        }
        Stop stop = cut.stop().orElse(null);
        if (running == victim) {
            isStopped = false;
        } else if (isStopped) {
            passOther(running);
        } else if (victim == null && stop != null && running.state.id().equals(stop.thread())
                && ++ownPoints == stop.point()) {
            stop(running, stop);
        }
    }

    private void atCut() {
        if (cut.stop().isEmpty()) {
            stopped = decision().flatMap(stop -> find(stop.thread())).map(this::stack).orElse(null);
        }
        cut.stop().filter(stop -> stop.point() == 0)
                .ifPresent(stop -> find(stop.thread()).ifPresent(waiting -> noteStop(waiting, stop)));
    }

    private Optional<SimThread> find(String id) {
        return threads.list().stream().filter(thread -> thread.state.id().equals(id)).findFirst();
    }

    private void stop(SimThread running, Stop stop) {
        noteStop(running, stop);
        PositionTracker tracker = running.positions;
        if (tracker != null && positions.namesDelays()) {
            Supplier<Position> position = positions.name(tracker.current());
            stopAsDelay = () -> new Delay(position.get(), stop.nanos(), false, stop.next());
        }
        if (stop.next().isPresent()) {
            stepper.preempt(running, stop.next().get());
        } else {
            stepper.putOff(running, stop.nanos());
        }
        isStopped = false;
    }

    private void noteStop(SimThread thread, Stop stop) {
        victim = thread;
        isStopped = true;
        stopped = stack(thread);
        Optional<String> next = stop.next().flatMap(this::find).map(ThreadReport::name);
        events.add(Kind.HOLD_UP, thread.process.host().name(), thread, () -> {
            Location location = location(thread);
            return next.<Payload>map(name -> new Payload.Preemption(name, location))
                    .orElseGet(() -> new Payload.Delay(cut.release().isPresent() ? 0 : stop.nanos(), false, location));
        });
    }

    private void passOther(SimThread running) {
        long release = cut.release().orElse(Long.MAX_VALUE);
        if (otherPoints >= release) {
            overtaking = overtaking == null ? stack(running) : overtaking;
            release(running, requireNonNull(victim));
        } else if (++otherPoints > release - STACKS_BEFORE_RELEASE) {
            Supplier<ThreadStack> stack = stack(running);
            overtaking = stack == null ? overtaking : stack;
        }
    }

    private void release(SimThread running, SimThread waiting) {
        isStopped = false;
        stepper.turns.cancelDelay(waiting.state);
        events.add(Kind.HOLD_UP, running.process.host().name(), running,
                () -> new Payload.Preemption(ThreadReport.name(waiting), location(running)));
        stepper.preempt(running, waiting.state.id());
    }

    private Location location(SimThread thread) {
        return events.isRecording() ? stacks.whereabouts(thread).location() : Location.UNKNOWN;
    }

    /** Returns null if the run is not recorded, or if another thread than the stopped one is outside the program's code. */
    private @Nullable Supplier<ThreadStack> stack(SimThread thread) {
        ThreadStack stack = events.isRecording() ? stacks.stackOf(thread, stepper.clock.steps()) : null;
        if (stack == null || (stack.frames().isEmpty() && thread != victim)) {
            return null;
        }
        PositionTracker tracker = thread.positions;
        if (tracker == null || !positions.namesDelays() || thread != threads.running()) {
            return () -> stack;
        }
        Supplier<Position> position = positions.name(tracker.current());
        return () -> stack.at(position.get().site());
    }

    private Optional<Stop> decision() {
        return Optional.ofNullable(decision)
                .or(() -> strategy.overtaking().map(choice -> new Stop(choice.waiting().id(),
                        choice.isPreempted() ? pointsInLastStep : 0, 0, Optional.of(choice.chosen().id()))));
    }

    /** Returns what the run has observed. Call it after the run. */
    CutResult result() {
        return new CutResult(decision(), otherPoints, Optional.ofNullable(stopped).map(Supplier::get),
                Optional.ofNullable(overtaking).map(Supplier::get),
                Optional.ofNullable(stopAsDelay).map(Supplier::get),
                nearRelease.stream().map(position -> position.get().site().className())
                        .filter(name -> !name.isEmpty() && ProgramFrames.isOfProgram(name)).distinct().toList());
    }
}

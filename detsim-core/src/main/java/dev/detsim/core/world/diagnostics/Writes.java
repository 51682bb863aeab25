package dev.detsim.core.world.diagnostics;

import dev.detsim.core.process.RealMode;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.FieldWrite;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Recorder;
import dev.detsim.core.trace.Watch;
import dev.detsim.core.value.AccessLog;
import dev.detsim.core.value.FieldHandles;
import dev.detsim.core.value.HeldObjects;
import dev.detsim.core.value.HeldObjects.Held;
import dev.detsim.core.value.LastWrites;
import dev.detsim.core.value.RawAccess;
import dev.detsim.core.value.ValueText;
import dev.detsim.core.value.Write;
import dev.detsim.core.vm.SimThread;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records writes to the fields that are watched. */
final class Writes implements DetsimWrites.Witness {
    /** A collection that changes more often than this costs more than its last value is worth, unless somebody has asked for it. */
    private static final int MOST_CHANGES = 10_000;
    /** A step with more accesses is a computation, which recording would slow down a hundredfold. */
    private static final int MOST_ACCESSES_IN_STEP = 20_000;
    private final Clock clock;
    private final EventLog events;
    private final CausalLinks links;
    private final Set<String> told;
    private final Set<String> watched;
    private final FieldHandles handles = new FieldHandles();
    private final ValueText texts = new ValueText();
    private final LastWrites kept;
    private final HeldObjects held = new HeldObjects();
    private final boolean isTraced;
    private final AccessLog accesses = new AccessLog();
    private long step;
    private int accessesInStep;

    Writes(Clock clock, EventLog events, Watch watch, CausalLinks links) {
        this.links = links;
        this.clock = clock;
        this.events = events;
        told = Set.copyOf(watch.told());
        watched = Set.copyOf(watch.all());
        kept = new LastWrites(watch.kept(), texts);
        isTraced = watch.traced().isPresent();
    }

    @Override
    public void wrote(DetsimContinuation thread, @Nullable Object object, String field, @Nullable Object value,
            String place) {
        if (isSeen(thread) && value != null && ValueText.isHeld(value)) {
            var now = RealMode.get(() -> texts.frozen(value, field));
            held.add(object, field, value, now);
            note((SimThread) thread, object, field, now, place);
        } else if (isSeen(thread)) {
            if (value instanceof String) { // A collection that gets this value is put into words at once.
                RealMode.run(() -> texts.see(value, field));
            }
            note((SimThread) thread, object, field, value, place);
        }
    }

    @Override
    public void called(DetsimContinuation thread, Object target, String place) {
        Held one = held.find(target);
        if (one != null && isSeen(thread)) {
            var now = RealMode.get(() -> texts.frozen(target, one.field));
            if (one.changesTo(now)) {
                note((SimThread) thread, one.object, one.field, now, place);
            }
            if (one.changes() > MOST_CHANGES && !told.contains(one.field)) {
                held.remove(one);
                kept.forget(one.field);
            }
        }
    }

    @Override
    public void updated(DetsimContinuation thread, Object handle, Object target, String place) {
        if (isSeen(thread)) {
            RealMode.get(() -> handles.written(handle, target)).filter(one -> watched.contains(one.field()))
                    .ifPresent(one -> wrote(thread, target, one.field(), one.value(), place));
        }
    }

    @Override
    public void accessed(DetsimContinuation thread, @Nullable Object result, @Nullable Object target,
            @Nullable Object[] arguments, int site) {
        accessesInStep = step == clock.steps() ? Math.min(accessesInStep, MOST_ACCESSES_IN_STEP) + 1 : 1;
        step = clock.steps();
        if (isTraced && accessesInStep <= MOST_ACCESSES_IN_STEP && isSeen(thread)) {
            SimThread t = (SimThread) thread;
            DetsimMode.enterReal();
            try {
                accesses.add(t.number, events.count(), at(t), DetsimAccessTrace.site(site),
                        new RawAccess.Operands(result, target, Arrays.asList(arguments)));
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    @Override
    public void throwing(DetsimContinuation thread, Throwable thrown, @Nullable String message) {
        if (isTraced && isSeen(thread)) {
            DetsimMode.enterReal();
            try {
                links.throwing((SimThread) thread, thrown, message);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Keeps the accesses around a fault, or around a delay or preemption of a thread, which begins now. To be called in real mode. */
    void disturbed(@Nullable SimThread delayed) {
        accesses.disturbed(delayed == null ? AccessLog.NO_THREAD : delayed.number);
    }

    /** Keeps the accesses that lead to a failure, which the teardown would push out. */
    void failing() {
        DetsimMode.enterReal();
        try {
            accesses.failing();
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the accesses that were kept for a report. */
    List<Recorder.Numbered> accesses() {
        return RealMode.get(() -> accesses.events(texts, handles));
    }

    private Write.At at(SimThread t) {
        return new Write.At(t.process.host().name(), t.name(), clock.steps(), clock.now(), events.nextIndex());
    }

    /** What a class initialiser of the JVM writes belongs to no run. */
    private boolean isSeen(DetsimContinuation thread) {
        return ((SimThread) thread).isObserved() && events.isRecording();
    }

    private void note(SimThread t, @Nullable Object object, String field, @Nullable Object value, String place) {
        Write.At at = at(t);
        Write write = new Write(object, field, value, place, at);
        kept.add(write);
        if (told.contains(field)) {
            String words = RealMode.get(() -> write.told(texts).toString());
            events.add(Kind.WRITE, at.node(), t, () -> new Payload.Text(words));
        }
    }

    /** The last ones. */
    List<FieldWrite> last() {
        return RealMode.get(kept::all);
    }
}

package dev.detsim.core.world.diagnostics;

import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.FieldWrite;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.LastEvents;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Recorder;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.trace.Watch;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The events of a run: only the latest ones, or those that a {@link Recorder} keeps if the run is recorded. */
public final class EventLog {
    private final Clock clock;
    private final Threads threads;
    private final @Nullable Recorder recorder;
    private final LastEvents latest = new LastEvents();
    private @Nullable Writes writes;
    private boolean closed;

    /** Creates an empty log, which records if there is a plan. */
    public EventLog(Optional<RecordingPlan> plan, Clock clock, Threads threads) {
        this.clock = clock;
        this.threads = threads;
        recorder = plan.map(Recorder::new).orElse(null);
    }

    /** Starts to record the watched fields and accesses, and returns the listener that the hooks must report them to. */
    DetsimWrites.Witness watch(Watch watch) {
        writes = new Writes(clock, this, watch);
        return writes;
    }

    /** Returns whether the run is recorded and has not ended. */
    public boolean isRecording() {
        return recorder != null && !closed;
    }

    /** Adds an event of the calling thread whose text no code interprets. */
    public void add(Kind kind, String node, Supplier<String> text) {
        add(kind, node, threads.running(), () -> new Payload.Text(text.get()));
    }

    /** Adds an event of any thread, or of no thread. */
    public void add(Kind kind, String node, @Nullable SimThread thread, Supplier<Payload> payload) {
        add(kind, node, thread, payload, Reach.NONE);
    }

    /** Adds an event that extends to another node or to a later time. */
    public void add(Kind kind, String node, @Nullable SimThread thread, Supplier<Payload> payload, Reach reach) {
        if (closed) {
            return;
        }
        String name = thread == null || !thread.process.host().name().equals(node) ? "" : thread.name();
        if (recorder == null) {
            latest.add(clock.steps(), clock.now(), node, name, kind, payload);
            return;
        }
        var event = new TraceEvent(clock.steps(), clock.now(), node, name, kind, payload.get(), reach);
        DetsimMode.enterReal();
        try {
            recorder.add(event);
            if (kind == Kind.HOLD_UP && writes != null && thread != null) {
                writes.delayed(thread);
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the number of events that were recorded so far. */
    long count() {
        return recorder == null ? 0 : recorder.count();
    }

    /** Returns the events that were kept. A passing run that was not recorded has none. */
    Recording recording(boolean failed, Folds folds) {
        if (recorder != null) {
            return new Recording(recorder.events(writes == null ? List.of() : writes.accesses()), recorder.count(),
                    folds)
                    .written(lastWrites());
        }
        Recording kept = failed ? latest.recording() : Recording.NONE;
        return new Recording(kept.events(), kept.count(), folds);
    }

    /** Returns the latest writes to the watched fields. */
    List<FieldWrite> lastWrites() {
        return writes == null ? List.of() : writes.last();
    }

    /** Completes the event file, if there is one. Later events are ignored. */
    void close(Supplier<Ending> ending) {
        if (recorder != null && !closed) {
            recorder.close(ending);
        }
        closed = true;
    }
}

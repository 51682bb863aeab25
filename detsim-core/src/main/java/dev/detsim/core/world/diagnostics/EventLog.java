package dev.detsim.core.world.diagnostics;

import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.FieldWrite;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.History;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.LastEvents;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Recorder;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.trace.Transfer;
import dev.detsim.core.trace.Watch;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.symptoms.FaultHistory;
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
    private final FaultHistory faults;
    private final @Nullable History history;
    private @Nullable TraceEvent lastSwitch;
    private @Nullable Writes writes;
    private @Nullable Transfer transfer;
    private long nextIndex;
    private boolean closed;

    /** Creates an empty log, which records if there is a plan. */
    public EventLog(Optional<RecordingPlan> plan, Clock clock, Threads threads, FaultHistory faults) {
        this.faults = faults;
        this.clock = clock;
        this.threads = threads;
        recorder = plan.map(Recorder::new).orElse(null);
        history = plan.flatMap(recording -> recording.watch().traced()).map(_ -> new History()).orElse(null);
    }

    /** Starts to record the watched fields and accesses, and returns the listener that the hooks must report them to. */
    DetsimWrites.Witness watch(Watch watch, CausalLinks links) {
        writes = new Writes(clock, this, watch, links);
        return writes;
    }

    /** Returns whether the run is recorded and has not ended. */
    public boolean isRecording() {
        return recorder != null && !closed;
    }

    /** Returns whether it takes events of a kind, so that a caller can save their creation. */
    public boolean keeps(Kind kind) {
        return !closed && (recorder != null || latest.keeps(kind));
    }

    /** Returns whether the run keeps a history for a causal chain, and has not ended. */
    public boolean isTraced() {
        return history != null && !closed;
    }

    /** Adds an event that only the causal chain needs. */
    public void addLink(String node, @Nullable SimThread thread, Payload payload) {
        addToHistory(new TraceEvent(clock.steps(), clock.now(), node, thread == null ? "" : thread.name(), Kind.LINK,
                payload, Reach.NONE, 1, nextIndex));
    }

    private void addToHistory(TraceEvent event) {
        if (history != null && !closed) {
            DetsimMode.enterReal();
            try {
                history.add(event);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Marks a failure in the history, and keeps what led to it. It belongs to the thread that ran last, even if an invariant fails. */
    void failing() {
        TraceEvent last = lastSwitch;
        if (last != null && writes != null && isTraced()) {
            addToHistory(new TraceEvent(clock.steps(), clock.now(), last.node(), last.thread(), Kind.LINK,
                    new Payload.Failing(), Reach.NONE, 1, nextIndex));
            writes.failing();
        }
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
        if (!keeps(kind)) {
            return;
        }
        if (kind == Kind.FAULT) {
            Payload fault = payload.get();
            faults.add(fault);
            keep(kind, node, thread, () -> fault, reach);
        } else {
            keep(kind, node, thread, payload, reach);
        }
    }

    /** Adds the first occurrence of a symptom to the event file. */
    public void addSymptom(Symptom symptom, @Nullable SimThread thread) {
        if (isRecording()) {
            add(Kind.SYMPTOM, symptom.first().node(), thread, () -> new Payload.Text(symptom.text()));
        }
    }

    private void keep(Kind kind, String node, @Nullable SimThread thread, Supplier<Payload> payload, Reach reach) {
        String name = thread == null || !thread.process.host().name().equals(node) ? "" : thread.name();
        if (recorder == null) {
            latest.add(clock.steps(), clock.now(), node, name, kind, payload);
            return;
        }
        boolean transfers = transfer != null && (kind == Kind.NETWORK || kind == Kind.PACKET);
        var event = new TraceEvent(clock.steps(), clock.now(), node, name, kind, payload.get(),
                transfers ? new Reach(reach.peer(), reach.end(), Optional.ofNullable(transfer)) : reach, 1,
                nextIndex++);
        DetsimMode.enterReal();
        try {
            recorder.add(event);
            if (kind == Kind.STEP) {
                lastSwitch = event;
            } else if (kind != Kind.SYMPTOM) {
                addToHistory(event);
            }
            if (writes != null && event.isDisturbance()) {
                writes.disturbed(kind == Kind.HOLD_UP ? thread : null);
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Sets the bytes that the following network events send or receive; null for none. */
    public void transfers(@Nullable Transfer bytes) {
        transfer = bytes;
    }

    /** Returns the {@linkplain TraceEvent#index index} of the next event. */
    long nextIndex() {
        return nextIndex;
    }

    /** Returns the number of events in the history so far. */
    long count() {
        return history == null ? 0 : history.count();
    }

    /** Returns the events and accesses for a causal chain; empty unless the run is traced. */
    public List<TraceEvent> history() {
        return history == null ? List.of() : history.events(writes == null ? List.of() : writes.accesses());
    }

    /** Returns the events that were kept. A passing run that was not recorded has none. */
    Recording recording(boolean failed, Folds folds) {
        if (recorder != null) {
            return new Recording(recorder.events(), recorder.count(),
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

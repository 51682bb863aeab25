package dev.detsim.core.world.diagnostics;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.schedule.ThreadState;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Moment;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ProbedTrace;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Recursion;
import dev.detsim.core.trace.Trace;
import dev.detsim.core.trace.Witness;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.symptoms.FaultHistory;
import dev.detsim.core.world.symptoms.SymptomLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** The record of a run: its trace hash, its counters, and its events, including printed lines. It closes when the test body ends. */
public final class RunLog {
    /** The trouble that the run shows. */
    public final SymptomLog symptoms;
    /** The influence of the seed on the program. */
    public final SeedReads seedReads;
    /** The nodes whose processes have ended. */
    public final DownNodes downNodes = new DownNodes();

    private final long seed;
    private final Clock clock;
    private final Threads threads;
    private final EventLog events;
    private final Trace trace;
    private final PrintedLines lines;
    private final Map<String, Sum> counters = new LinkedHashMap<>();
    private Consumer<ThreadState> diskListener = _ -> {};
    private @Nullable Object lastLogged;
    private int episode;
    private boolean closed;

    /** A counter's value. It is not boxed, because every TCP segment and disk access updates one. */
    private static final class Sum {
        private long value;
    }

    /** Creates an empty record, with the kind of trace that the options need. */
    public RunLog(RunOptions options, Clock clock, Threads threads, EventLog events, FaultHistory faults) {
        symptoms = new SymptomLog(options.plan().settings(), clock, threads, faults, events::addSymptom);
        seedReads = new SeedReads(options.survey().isPresent(), threads);
        seed = options.seed();
        this.clock = clock;
        this.threads = threads;
        this.events = events;
        StackFinder stacks = new StackFinder(threads);
        Witness witness = (kind, subject) -> stacks.place(kind, subject, clock.steps(), clock.now());
        trace = options.probe().<Trace>map(probe -> new ProbedTrace(probe, witness))
                .or(() -> options.recording().map(plan -> new SwitchTrace(plan, clock, threads, events, stacks)))
                .orElseGet(Trace::new);
        lines = new PrintedLines(events, symptoms.logs);
    }

    /** Returns the trace, into which the scheduler folds its steps. */
    public Trace trace() {
        return trace;
    }

    /** Folds a value of the calling thread into the trace hash. */
    public void fold(Kind kind, long value) {
        fold(threads.running(), kind, value);
    }

    /** Folds a value into the trace hash, for callers that already know the running thread. */
    public void fold(@Nullable SimThread running, Kind kind, long value) {
        if (isTraced(running)) {
            trace.fold(kind, value);
            if (kind == Kind.DISK && running != null) {
                diskChanged(running, value);
            }
        }
    }

    /** Folds bytes of the calling thread into the trace hash. */
    public void fold(Kind kind, byte[] bytes, int from, int length) {
        fold(kind, (Object) bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET + from, length);
    }

    /** Does the same for memory that is addressed as by {@code Unsafe}. */
    public void fold(Kind kind, @Nullable Object base, long offset, int length) {
        SimThread running = threads.running();
        if (isTraced(running)) {
            long checksum = trace.fold(kind, base, offset, length);
            if (kind == Kind.DISK && running != null) {
                diskChanged(running, checksum);
            }
        }
    }

    private void diskChanged(SimThread thread, long checksum) {
        thread.process.diskChanges().add(checksum);
        diskListener.accept(thread.state);
    }

    /** Sets the listener for the threads that change a disk. */
    public void onDiskChange(Consumer<ThreadState> listener) {
        diskListener = listener;
    }

    /** Returns whether the thread's actions belong to the run. Those of killed threads and of shared class initializers do not. */
    private static boolean isTraced(@Nullable SimThread thread) {
        return thread == null || !thread.dead && thread.isObserved();
    }

    /** Adds to a counter of the run's summary. */
    public void count(String counter, long delta) {
        if (!closed) {
            counters.computeIfAbsent(counter, _ -> new Sum()).value += delta;
        }
    }

    /** Returns a function that adds to a counter without looking it up each time. */
    public LongConsumer counter(String name) {
        Sum sum = counters.computeIfAbsent(name, _ -> new Sum());
        return delta -> sum.value += closed ? 0 : delta;
    }

    /** Notes the number of the episode that is running, or 0 for none. */
    public void inEpisode(int number) {
        episode = number;
    }

    Map<String, Long> counters() {
        Map<String, Long> copy = new TreeMap<>();
        counters.forEach((name, sum) -> copy.put(name, sum.value));
        if (episode > 0) {
            copy.put(CounterNames.UNFINISHED_EPISODE, (long) episode);
        }
        threads.overflow().flatMap(Recursion::methodOf)
                .ifPresent(method -> copy.put(CounterNames.STACK_OVERFLOW + method, 1L));
        return copy;
    }

    /** Notes the start of one of several tests. */
    void testStarts(boolean isAfterAnother) {
        lines.end();
        symptoms.testStarts();
        if (isAfterAnother) {
            events.add(Kind.PROCESS, "", null, Payload.NextTest::new);
        }
    }

    /** Turns text that a thread prints into events. */
    public void printed(SimThread thread, Supplier<String> text) {
        if (!closed) {
            lines.print(thread, text.get(), thread.logging != null);
        }
    }

    /** Turns a log entry of the calling thread into one event, even if several appenders receive it. */
    public void logged(Object entry, @Nullable Throwable thrown) {
        if (!closed) {
            SimThread thread = requireNonNull(threads.running());
            if (!thread.dead && entry != lastLogged) {
                lastLogged = entry;
                lines.print(thread, LogLine.of(entry, thrown), true);
                if (entry instanceof CharSequence line && thread.logging == null) {
                    symptoms.logs.formatted(thread, line, thrown);
                }
            }
        }
    }

    /** Returns the seed, the step, the caller's node and thread, and the time, as a prefix for log lines. */
    public String position() {
        SimThread thread = threads.running();
        String caller = thread == null ? "" : thread.process.host().name() + "/" + thread.name();
        return String.format(Locale.ROOT, "%d step=%d %s %.6f", seed, clock.steps(), caller, clock.now() / 1e9);
    }

    /** Returns the events that were kept, with the outline of the trace. */
    public Recording recording(boolean failed) {
        return events.recording(failed, trace.folds());
    }

    /** Returns a snapshot of the record for the report of a failure that happens now. */
    Moment moment(List<String> blockedThreads, Symptoms seen) {
        Recording soFar = recording(true);
        return new Moment(clock.steps(), clock.now(), soFar.events(), soFar.count(), blockedThreads, soFar.writes(),
                seen);
    }

    /** Judges the symptoms at the end of the run, including a line that has no line break yet. */
    public void endSymptoms() {
        lines.end();
        symptoms.end();
    }

    /** Closes the record. Nothing that happens later changes it. */
    public void close(Supplier<Ending> ending) {
        lines.end();
        events.close(ending);
        closed = true;
        trace.close();
    }
}

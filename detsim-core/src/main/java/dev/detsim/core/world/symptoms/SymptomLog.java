package dev.detsim.core.world.symptoms;

import dev.detsim.DeadlockError;
import dev.detsim.InvariantViolation;
import dev.detsim.SymptomError;
import dev.detsim.TimeLimitError;
import dev.detsim.UncaughtError;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.schedule.Throttle;
import dev.detsim.core.symptom.Forms;
import dev.detsim.core.symptom.PrintedTrouble;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.vm.Deadlocks;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The record of a run's symptoms. Its public fields take what the other parts of the world observe. */
public final class SymptomLog {
    /** The faults so far. */
    public final FaultHistory faults;
    /** Tells which failures those faults explain. */
    public final Excuses excuses;
    /** Takes what threads log and print. */
    public final NodeLogs logs = new NodeLogs(this);
    /** Takes the exceptions that futures hold. */
    public final UnreadFutures futures = new UnreadFutures(this);
    /** Takes the starts and ends of processes. */
    public final NodeChanges nodes;
    /** Takes the operations of workloads. */
    public final OperationSymptoms operations;
    /** Null unless the search of error handling has set it. */
    public @Nullable Observer observer;
    final LikelyBugs bugs;

    private final Clock clock;
    private final Threads threads;
    private final SymptomTable table = new SymptomTable();
    private final BlockedLocks locks;
    private final Listener listener;
    private @Nullable Deadlocks waits;
    private @Nullable Throttle throttle;
    private Consumer<Throwable> onFailure = _ -> {};
    private boolean isClosed;

    /** Takes the first occurrence of each form. */
    @FunctionalInterface
    public interface Listener {
        /** Takes a symptom, and its thread or null. */
        void found(Symptom symptom, @Nullable SimThread thread);
    }

    /** Takes each logged warning or error, and each exception that ends a thread or a task. It is called in real mode. */
    public interface Observer {
        /** Takes a message, and its exception or null. */
        void logged(SimThread thread, String text, @Nullable Throwable thrown);

        /** Takes an exception that ends a thread, or else a task with a future. */
        void uncaught(SimThread thread, Throwable thrown, boolean endsThread);
    }

    /** Creates an empty record. */
    public SymptomLog(PlanSettings settings, Clock clock, Threads threads, FaultHistory faults, Listener listener) {
        this.clock = clock;
        this.threads = threads;
        this.faults = faults;
        this.listener = listener;
        bugs = new LikelyBugs(settings);
        excuses = new Excuses(clock, faults);
        nodes = new NodeChanges(this, clock);
        operations = new OperationSymptoms(this, threads, clock);
        locks = new BlockedLocks(threads, faults, symptom -> add(symptom, null));
    }

    /** Sets the source of the threads that wait for locks, the throttle for repeated warnings, and the way to fail the run. Call once, before the world starts. */
    public void connect(Deadlocks lockWaits, Throttle repetitions, Consumer<Throwable> failing) {
        throttle = repetitions;
        waits = lockWaits;
        onFailure = failing;
    }

    /** Records something in real mode, and then fails the run if that is due. Killed threads and shared initializers belong to no run. */
    void observe(@Nullable SimThread thread, Runnable work) {
        if (!isClosed && (thread == null || (!thread.dead && thread.isObserved()))) {
            RealMode.run(work);
            // If the exception that ends a thread has no handler, it is a failure of its own, and that one counts.
            Throwable due = thread != null && thread.endedBy != null ? null : bugs.takeFailure();
            if (due != null) {
                onFailure.accept(due);
            }
        }
    }

    Symptom.Origin origin(SimThread thread) {
        return origin(thread.process.host().name(), thread.name());
    }

    Symptom.Origin origin(String node, String thread) {
        return new Symptom.Origin(node, thread, clock.steps(), clock.now());
    }

    void add(Symptom symptom, @Nullable SimThread thread) {
        if (table.add(symptom)) {
            listener.found(symptom, thread);
        }
    }

    /** Records trouble in a thread's log. {@code original} is null unless the exception is known as an object. */
    Symptom logged(SimThread thread, PrintedTrouble trouble, @Nullable Throwable original) {
        var symptom = addOfThread(thread, trouble, "has logged", original);
        if (observer != null) {
            observer.logged(thread, symptom.text(), original);
        }
        Objects.requireNonNull(throttle).logged(thread.state, symptom.form());
        if (throttle.isOn()) {
            thread.endFreeCall(); // The thread must be able to pay for a repeated warning.
        }
        return symptom;
    }

    /** Takes back a symptom that {@link #logged} has returned. */
    void retract(Symptom symptom) {
        table.retract(symptom.form());
    }

    private Symptom addOfThread(SimThread thread, PrintedTrouble trouble, String action, @Nullable Throwable original) {
        var symptom = new Symptom(trouble.type(),
                Forms.of(trouble.message()) + trouble.thrown().map(thrown -> " " + thrown.form()).orElse(""),
                SymptomTable.bounded(trouble.message()), trouble.thrown(), origin(thread), 1);
        var health = nodes.health(symptom.first().node());
        add(symptom, thread);
        health.ifPresent(own -> own.add(symptom));
        bugs.addIfProgrammingError(symptom, action, health.isEmpty(), original);
        return symptom;
    }

    void forbidden(SimThread thread, String part, String message) {
        bugs.fail("a node has logged the forbidden text (" + part + ")\n" + origin(thread).place() + ": " + message,
                Optional.empty(), null);
    }

    /** Records that an exception ends a thread. Call it before the thread's handler runs, and with null after it. */
    public void endsThread(SimThread thread, @Nullable Throwable exception) {
        thread.endedBy = exception;
        observe(thread, () -> {
            if (exception != null) {
                addOfThread(thread,
                        new PrintedTrouble(Symptom.Type.THREAD_END, "ends with an exception",
                                Optional.of(Exceptions.of(exception))),
                        "has lost a thread to", exception);
                if (observer != null) {
                    observer.uncaught(thread, exception, true);
                }
            }
        });
    }

    /** Returns whether an exception is, wraps or suppresses a programming error. */
    public static boolean hasProgrammingError(Throwable exception) {
        return RealMode.get(() -> Exceptions.programmingErrors(exception).findAny().isPresent());
    }

    /**
     * Judges an exception with which a process stops after an injected error. If it has no I/O error behind it, the error's handler may have failed.
     *
     * @param isFirst   whether it is the first such exception of its process. Later ones can be consequences of the shutdown
     * @param unrelated takes the class and the method of an exception without an I/O error
     */
    public void stopsWith(SimThread thread, Throwable exception, boolean isFirst, Consumer<String> unrelated) {
        observe(thread, () -> {
            if (CauseChain.withSuppressed(exception).noneMatch(IOException.class::isInstance)) {
                Throwable root = CauseChain.root(exception);
                var thrown = Exceptions.exactly(root);
                unrelated.accept(thrown.type() + (thrown.method().isEmpty() ? "" : " in " + thrown.method()));
                if (isFirst && root instanceof RuntimeException && Exceptions.isAccidental(root)
                        && !thrown.type().startsWith("java.util.concurrent.")) {
                    bugs.addError(thrown, "stops with an unrelated exception after an injected error", origin(thread),
                            root);
                }
            }
        });
    }

    /** Notes that the test expects exceptions of exactly this class. */
    public void allow(Class<?> exception) {
        RealMode.run(() -> bugs.allow(exception));
    }

    /** Looks for blocked locks, if that is due. Call it after the clock has advanced, and before a thread runs. */
    public void clockAdvanced() {
        if (locks.isDue(clock.now())) {
            observe(null, this::lookAtLocks);
        }
    }

    private void lookAtLocks() {
        locks.look(Objects.requireNonNull(waits), clock);
    }

    /** Judges the locks of some nodes, whose threads will not get another chance. */
    void settleLocks(Predicate<String> onNodes) {
        lookAtLocks();
        locks.likelyBugs(onNodes).forEach(bug -> bugs.add(bug, null));
    }

    /** Judges the blocked locks before a test's teardown releases them. The run does not fail before its end, because the test may have failed itself. */
    public void beforeTeardown() {
        if (!isClosed) {
            RealMode.run(() -> settleLocks(_ -> true));
            bugs.defer();
        }
    }

    /** Judges the exits and the blocked locks at the end of the run, and ignores all that follows. */
    public void end() {
        observe(null, () -> {
            bugs.resume();
            settleLocks(_ -> true);
            futures.settle();
            nodes.all().flatMap(node -> node.likelyBugs(clock.now())).forEach(bug -> bugs.add(bug, null));
        });
        isClosed = true;
    }

    /** Notes the start of one of several tests. */
    public void testStarts() {
        table.testStarts();
        futures.testStarts();
        threads.world().assertions.clear();
    }

    /** Notes the end of that test. */
    public void testEnds() {
        RealMode.run(table::testEnds);
    }

    /** Returns the symptoms of the whole run. */
    public Symptoms all() {
        return new Symptoms(table.all(), List.of(), bugs.all(), nodes.all().findAny().isPresent());
    }

    /**
     * Returns the symptoms for a failure that happens now, without those of earlier tests. Call it in real mode.
     *
     * @param isStall whether something has not happened in time, which a lost thread or a blocked lock can explain too
     */
    public Symptoms at(Throwable failure, boolean isStall) {
        boolean namesItsCause =
                failure instanceof UncaughtError || failure instanceof SymptomError || failure instanceof DeadlockError
                        || failure instanceof InvariantViolation;
        List<Symptom> causes = namesItsCause ? List.of()
                : nodes.all().flatMap(node -> node.lastingExit(clock.now()).stream()).toList();
        if (causes.isEmpty() && isStall && !namesItsCause) {
            lookAtLocks();
            causes = Stream.concat(nodes.all().flatMap(node -> node.threadEnd().stream()), locks.blocked()).toList();
        }
        return new Symptoms(Stream.concat(table.recent().stream(), futures.symptoms().stream())
                .sorted(Comparator.comparingLong(symptom -> symptom.first().step())).toList(),
                causes.stream().sorted(Comparator.comparingLong(cause -> cause.first().nanos())).toList(),
                bugs.all(), nodes.all().findAny().isPresent(), places(failure));
    }

    /** TestNG lists only the messages of the soft assertions that have failed. */
    private List<List<StackTraceElement>> places(Throwable failure) {
        if (failure instanceof DeadlockError || failure instanceof TimeLimitError) {
            return ThreadReport.stuckPlaces(threads.list(), clock.now());
        }
        return CauseChain.of(failure).noneMatch(ProgramFrames::isSoftAssert)
                ? List.of()
                : threads.world().assertions.list().stream().filter(ProgramFrames::isSoftAssert)
                        .map(error -> ProgramFrames.of(error).toList()).distinct().toList();
    }
}

package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.Forms;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.vm.WaitFinder;
import dev.detsim.core.world.symptoms.Excuses.Unexplained;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the operations of a workload that throw or hang, and lists those that no fault explains. */
public final class OperationSymptoms {
    /** Takes what the operations do with their connections. */
    public final OperationWaits waits;

    private final SymptomLog log;
    private final Threads threads;
    private final Clock clock;

    OperationSymptoms(SymptomLog log, Threads threads, Clock clock) {
        this.log = log;
        this.threads = threads;
        this.clock = clock;
        waits = new OperationWaits(clock, log.excuses);
    }

    /** Implements {@code WorldAccess.operationStarts} for the calling thread. */
    public void starts(String client, String kind) {
        waits.starts(Objects.requireNonNull(threads.running()), client, kind);
    }

    /** Implements {@code WorldAccess.operationEnds} for the calling thread. */
    public void ends(@Nullable Throwable exception) {
        SimThread thread = Objects.requireNonNull(threads.running());
        log.observe(thread, () -> judgeWait(thread, exception == null, exception));
    }

    /** Implements {@code WorldAccess.operationThrew} for the calling thread. */
    public void threw(String kind, Throwable exception, boolean isExpected) {
        SimThread thread = Objects.requireNonNull(threads.running());
        log.observe(thread, () -> {
            var thrown = Exceptions.of(exception);
            var symptom = new Symptom(Symptom.Type.OPERATION, "operation " + thrown.form(),
                    "the operation " + kind + " throws",
                    Optional.of(thrown), log.origin(thread), 1);
            log.add(symptom, thread);
            // A programming error has one description whatever the faults are, so that one baseline entry covers it.
            judgeFailure(thread, isExpected || Exceptions.isRollback(exception))
                    .filter(why -> why.reason().isEmpty() || !ExceptionSummary.isProgrammingError(thrown.type()))
                    .ifPresentOrElse(why -> log.bugs.add(bug(symptom, kind, why), exception),
                            () -> log.bugs.addIfProgrammingError(symptom, "has failed an operation with", true,
                                    exception));
        });
    }

    /** Implements {@code WorldAccess.operationTimedOut}. */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    public void timedOut(String kind, Thread visible, boolean isExpected) {
        log.observe(null, () -> threads.list().stream().filter(thread -> thread.visible() == visible)
                .map(thread -> new WaitFinder(List.of(thread)).of(thread)).filter(Objects::nonNull).findFirst()
                .ifPresent(wait -> {
                    var symptom = new Symptom(Symptom.Type.OPERATION, "timeout " + Forms.of(kind),
                            "the operation " + kind + " does not return within its timeout"
                                    + (wait.words().isEmpty() ? "" : "\nit waits " + wait.words()),
                            Optional.empty(), log.origin(wait.thread()), 1);
                    log.add(symptom, wait.thread());
                    judgeFailure(wait.thread(), isExpected)
                            .ifPresent(why -> log.bugs.add(bug(symptom, kind, why), null));
                    judgeWait(wait.thread(), false, null);
                }));
    }

    private Optional<Unexplained> judgeFailure(SimThread thread, boolean isExpected) {
        var call = waits.of(thread);
        return isExpected ? Optional.empty() : log.excuses.ofFailure(call == null ? 0 : clock.now() - call.start);
    }

    private void judgeWait(SimThread thread, boolean isSuccess, @Nullable Throwable exception) {
        var call = waits.of(thread);
        if (call != null) {
            waits.end(call, isSuccess).ifPresent(why -> {
                var thrown = Optional.ofNullable(exception).map(Exceptions::of);
                log.bugs.add(new LikelyBug(
                        "wait " + Forms.of(call.kind) + thrown.map(own -> " " + own.type()).orElse(""),
                        why.describe("the operation " + call.kind + " keeps waiting after its connection has ended"),
                        thrown, log.origin(thread), List.of("wait." + call.kind)), exception);
            });
        }
    }

    private static LikelyBug bug(Symptom symptom, String kind, Unexplained why) {
        return new LikelyBug(symptom.form(), why.describe(symptom.message()), symptom.thrown(), symptom.first(),
                Stream.concat(Stream.of("operation." + kind),
                        symptom.thrown().stream().flatMap(own -> Stream.of(own.method(), own.type()))).toList());
    }

    /** Implements {@code WorldAccess.rescuedByTcp}. */
    public void rescuedByTcp(String server, String problem) {
        addOfServer(server, "tcp",
                "recovers only when TCP gives up on a broken connection, which takes many minutes\n" + problem);
    }

    /** Implements {@code WorldAccess.staysBehind}. */
    public void staysBehind(String server, String problem) {
        addOfServer(server, "lag", "has not caught up after the faults\n" + problem);
    }

    private void addOfServer(String server, String name, String problem) {
        log.observe(null, () -> {
            var origin = log.origin(server, "");
            String text = "server [" + server + "] " + problem;
            log.add(new Symptom(Symptom.Type.ERROR, name, text, Optional.empty(), origin, 1), null);
            log.bugs.add(new LikelyBug(name, text, Optional.empty(), origin, List.of(name)), null);
        });
    }
}

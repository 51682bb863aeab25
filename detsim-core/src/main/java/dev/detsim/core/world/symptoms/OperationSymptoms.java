package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.Forms;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.vm.WaitFinder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the operations of a workload that throw or hang. */
public final class OperationSymptoms {
    private final SymptomLog log;
    private final Threads threads;

    OperationSymptoms(SymptomLog log, Threads threads) {
        this.log = log;
        this.threads = threads;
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
            if (!isExpected && !log.faults.hasAny() && !Exceptions.isRollback(exception)) {
                log.bugs.add(bug(symptom, kind), exception);
            } else {
                log.bugs.addIfProgrammingError(symptom, "has failed an operation with", true, exception);
            }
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
                    if (!isExpected && !log.faults.hasAny()) {
                        log.bugs.add(bug(symptom, kind), null);
                    }
                }));
    }

    private static LikelyBug bug(Symptom symptom, String kind) {
        return new LikelyBug(symptom.form(), "without a fault, " + symptom.message(), symptom.thrown(), symptom.first(),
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

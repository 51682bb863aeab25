package dev.detsim.runner.finding;

import dev.detsim.InvariantViolation;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;

/**
 * The facts by which a search sorts and groups a failure.
 *
 * @param symptom a text that is equal for failures that look the same to the test
 * @param causes  the known reasons why nodes were out of service, the earliest first
 * @param errors  the errors that servers have logged, the earliest first, if one of them may be the unknown cause
 */
public record FailureProfile(Severity severity, Basis basis, String symptom, List<Cause> causes, List<Cause> errors) {
    /** The harm that a failure shows, the worst first. */
    public enum Severity {
        DATA("lost or inconsistent data"), NO_RECOVERY("no recovery"), OTHER("other failure");

        private final String text;

        Severity(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** The evidence that identifies the bug behind a failure. */
    public enum Basis {
        /** A server that is out of service explains it, whatever the client has seen. */
        SERVER,
        /** The failure itself names its cause, as an uncaught exception or a deadlock does. */
        FAILURE,
        /** No server is known to be out of service, so only a logged error or the injected fault tells it from other bugs with that symptom. */
        TRIGGER
    }

    /**
     * A symptom of a server that can explain a failure.
     *
     * @param id a text that has no node and no value
     */
    public record Cause(String id, Symptom symptom) {
    }

    static FailureProfile of(Throwable thrown, Symptoms symptoms, FailureKey key) {
        var severity = severityOf(thrown, symptoms);
        var kind = FailureKind.of(thrown);
        List<Cause> causes = ServerCauses.known(symptoms);
        if (kind == FailureKind.UNCAUGHT || kind == FailureKind.DEADLOCK || kind == FailureKind.SYMPTOM) {
            return new FailureProfile(severity, Basis.FAILURE, key.toString(), causes, List.of());
        }
        // A server that is down explains a timeout, but no wrong result. An error in its log may only detect one.
        if (causes.isEmpty() || severity == Severity.DATA) {
            // Which of a workload's checks notices an outage, and what a client has seen last, are matters of chance.
            var symptom = ProgramFrames.isTooFewOperations(thrown) ? key.lines()
                    : List.of(key.type(), key.lines(), key.pattern(), key.cause());
            return new FailureProfile(severity, Basis.TRIGGER, symptom.toString(), causes,
                    severity == Severity.DATA ? List.of() : ServerCauses.loggedErrors(symptoms));
        }
        boolean isOwnAssertion = kind == FailureKind.ASSERTION && !ProgramFrames.isMissedDeadline(thrown);
        return new FailureProfile(severity, isOwnAssertion ? Basis.FAILURE : Basis.SERVER, key.toString(), causes,
                List.of());
    }

    private static Severity severityOf(Throwable thrown, Symptoms symptoms) {
        if (ProgramFrames.isOfChecker(thrown)
                || StatedFailure.typeOf(thrown).equals(InvariantViolation.class.getName())) {
            return Severity.DATA;
        }
        var kind = FailureKind.of(thrown);
        boolean isLate = kind.isHang() || kind == FailureKind.STUCK || kind == FailureKind.TIMEOUT
                || ProgramFrames.isMissedDeadline(thrown);
        return isLate || !symptoms.causes().isEmpty() ? Severity.NO_RECOVERY : Severity.OTHER;
    }
}

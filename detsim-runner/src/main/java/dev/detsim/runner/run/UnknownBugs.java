package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.SymptomError;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.trace.CauseChain;
import java.util.List;
import java.util.stream.Stream;

/** Selects the likely bugs of a run that its known failures do not account for. */
final class UnknownBugs {
    private UnknownBugs() {
    }

    /** Returns the likely bugs that are not the exception of a failure, and not its cause in a server. */
    static List<LikelyBug> of(RunResult run) {
        var failures = Stream.concat(run.failure().stream(),
                run.tests().values().stream().flatMap(test -> test.failure().stream())).toList();
        var causes = Stream.concat(Stream.of(run), run.tests().keySet().stream().map(run::of))
                .flatMap(own -> own.recording().symptoms().causes().stream()).toList();
        return run.recording().symptoms().likelyBugs().stream()
                .filter(bug -> causes.stream().noneMatch(cause -> isSame(bug, cause))
                        && failures.stream().flatMap(CauseChain::withSuppressed)
                                .noneMatch(thrown -> isSame(bug, thrown)))
                .toList();
    }

    private static boolean isSame(LikelyBug bug, Symptom cause) {
        return bug.form().equals(cause.form())
                || (bug.thrown().isPresent() && bug.thrown().map(ExceptionSummary::form)
                        .equals(cause.thrown().map(ExceptionSummary::form)));
    }

    private static boolean isSame(LikelyBug bug, Throwable thrown) {
        String type = StatedFailure.typeOf(thrown);
        if (type.equals(SymptomError.class.getName())) {
            return StatedFailure.textOf(thrown).equals(bug.text());
        }
        return bug.thrown().filter(own -> own.type().equals(type) && StatedFailure.textOf(thrown)
                .startsWith(own.message().replaceFirst(" …$", ""))
                && (own.method().isEmpty() || Stream.of(thrown.getStackTrace())
                        .anyMatch(frame -> frame.getLineNumber() == own.frame().orElseThrow().getLineNumber())))
                .isPresent();
    }

    /** Returns the error with which a likely bug fails a run. */
    static SymptomError errorOf(LikelyBug bug) {
        var error = new SymptomError(bug.text(), null);
        error.setStackTrace(bug.thrown().flatMap(ExceptionSummary::frame).stream().toArray(StackTraceElement[]::new));
        return error;
    }
}

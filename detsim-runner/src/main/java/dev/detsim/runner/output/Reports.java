package dev.detsim.runner.output;

import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.explain.ExplainedFailure;
import dev.detsim.runner.explain.Grouping;
import dev.detsim.runner.explain.SharedReport;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.plan.Trial;
import java.util.Optional;

/** Writes the report on an explained test, or refers to that of an earlier test with the same cause. */
public record Reports(Trial trial, Occurrence finding, Grouping grouping) {
    /** Writes the files of a failure, and tells the grouping about a new report. */
    public ReportedFailure write(ExplainedFailure failure) {
        var writer = FailureReport.of(trial);
        var explanation = failure.explanation();
        SeedPlans.save(trial, finding, explanation, failure.plan());
        if (failure.shared().isPresent()) {
            return new ReportedFailure(explanation, writer.referring(explanation, failure.shared().get()),
                    failure.cause(), failure.shared(), failure.plan());
        }
        var kept = KeptPlan.offer(trial, finding, explanation, failure.plan());
        var error = writer.error(kept);
        failure.cause().ifPresent(cause -> grouping.add(kept.test(),
                new SharedReport(cause, finding.nameOf(kept.test()), writer.savedReport(kept)),
                kept.diagnosis().orElseGet(Diagnosis.Category.UNKNOWN::alone)));
        return new ReportedFailure(kept, error, failure.cause(), Optional.empty(), failure.plan());
    }
}

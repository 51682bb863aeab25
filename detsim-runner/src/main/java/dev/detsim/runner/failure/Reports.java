package dev.detsim.runner.failure;

import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.corpus.KeptPlan;
import dev.detsim.runner.corpus.SeedPlans;
import dev.detsim.runner.report.Explanation;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.report.SharedReport;
import dev.detsim.runner.shrink.RacingPair;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.verdict.TestRecord;
import java.util.List;
import java.util.Optional;

/** Writes the report on an explained test, or refers to that of an earlier test with the same cause. */
record Reports(Explainer.Request request, FailedTest test, Grouping grouping) {
    /** Returns the failure as the test saw it. Only a report on the whole subject mentions other seeds. */
    Failure failure() {
        var others = request.others().orElse(List.of()).stream()
                .filter(other -> !test.isPlain() && other.seed() != test.run().seed());
        return request.trial().failure(test.view(test.run()), others.toList());
    }

    /** Saves the nodes' output. This comes first, because the experiments take a while and may be interrupted. */
    void saveOutput() {
        var around = test.trial().around();
        var printed = test.run().recording().printed();
        if (!printed.isEmpty()
                && !FailureFiles.of(around.replays(), test.trial().subject(), test.run().seed(), TestRecord.WHOLE)
                        .map(own -> own.saveOutput(printed)).orElse(false)) {
            printed.forEach(piece -> piece.to(around.console().out(), around.console().err()));
        }
    }

    /** Refers to the report of another test with the same exception. */
    ReportedFailure withoutExperiments(ReportedCauses.Entry known) {
        saveOutput();
        return referring(
                Explanation.withoutRuns(failure(), test.id(), "it has the same cause as " + known.report().test())
                        .classifiedAs(known.diagnosis()),
                known.report());
    }

    ReportedFailure write(Explanation explanation, Optional<RacingPair> race) {
        var cause = grouping.causeOf(explanation, race);
        // Only a test's own report says that its replay has diverged.
        var earlier =
                cause.filter(_ -> explanation.isDeterministic()).flatMap(known -> grouping.earlier(test.id(), known));
        if (earlier.isPresent()) {
            return referring(explanation, earlier.get().report());
        }
        var writer = request.trial().reportWriter();
        SeedPlans.save(request.trial(), request.finding(), explanation, plan());
        var kept = KeptPlan.offer(request.trial(), request.finding(), explanation, plan());
        var error = writer.error(kept);
        cause.ifPresent(own -> grouping.add(test.id(),
                new SharedReport(own, request.finding().nameOf(test.id()), writer.savedReport(kept)),
                kept.diagnosis().orElseGet(Diagnosis.Category.UNKNOWN::alone)));
        return new ReportedFailure(kept, error, cause, Optional.empty(), plan());
    }

    private ReportedFailure referring(Explanation explanation, SharedReport shared) {
        SeedPlans.save(request.trial(), request.finding(), explanation, plan());
        return new ReportedFailure(explanation, request.trial().reportWriter().referring(explanation, shared),
                Optional.of(shared.cause()), Optional.of(shared), plan());
    }

    private String plan() {
        return test.run().recording().input().filter(input -> !input.sample().isEmpty())
                .map(_ -> PlanText.of(test.options().plan(), test.view(test.run())))
                .orElseGet(() -> request.finding().planFor(test.id()));
    }
}

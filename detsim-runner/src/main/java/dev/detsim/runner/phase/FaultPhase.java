package dev.detsim.runner.phase;

import dev.detsim.runner.executor.RunOutcome;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.search.CallSiteSearch;
import dev.detsim.runner.search.CaseSearch;
import dev.detsim.runner.search.FailingCases;
import dev.detsim.runner.search.FaultResults;
import dev.detsim.runner.search.FaultSearch;
import dev.detsim.runner.search.FindingList;
import dev.detsim.runner.sweep.StopReason;
import dev.detsim.runner.trial.CaseFiles;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import java.util.Optional;

/** Runs a search of faults: {@link Check#FAULTS} or {@link Check#CALL_SITES}. */
public record FaultPhase(Check check, Source source, CaseFiles files) implements Phase {
    /** Runs the cases of a search, or gets their results from elsewhere. */
    @FunctionalInterface
    public interface Source {
        /** Runs all cases now. */
        Source OWN = (search, _) -> Optional.of(search.run(0, 1));

        /** Returns the results of all cases; empty if this job has only some of them. */
        Optional<FaultResults> cases(CaseSearch search, Runs runs);
    }

    @Override
    public Coverage run(Runs runs) {
        CaseSearch search = check == Check.CALL_SITES ? new CallSiteSearch(runs) : new FaultSearch(runs);
        var base = search.baseResults();
        if (base.runs().count(RunOutcome.Kind.REFUSED) > 0) {
            return runs.coverage();
        }
        if (base.runs().count(RunOutcome.Kind.ABORTED) > 0) {
            return runs.coverage(StopReason.NOT_RUN, "nothing was enumerated: an assumption fails with the first seed");
        }
        return search.whyEmpty().map(why -> triedNothing(why, base, runs))
                .or(() -> source.cases(search, runs).map(base::plus).map(all -> summarize(search, all, runs)))
                .orElseGet(runs::coverage);
    }

    /** An option applies to all tests of a build, so it cannot expect each of them to have faults. */
    private Coverage triedNothing(String why, FaultResults results, Runs runs) {
        if (runs.trial().settings().overrides().searches().isEmpty()
                && results.runs().count(RunOutcome.Kind.KNOWN) == 0) {
            throw new IllegalArgumentException("@Simulation asks to enumerate "
                    + (check == Check.CALL_SITES ? "call sites" : "faults or disk states") + ", but " + why);
        }
        return runs.coverage(StopReason.NOT_RUN, "nothing was enumerated: " + why);
    }

    private Coverage summarize(CaseSearch search, FaultResults all, Runs runs) {
        var whyEmpty = search.whyEmpty(all).filter(_ -> !runs.wasStopped());
        if (whyEmpty.isPresent()) {
            return triedNothing(whyEmpty.get(), all, runs);
        }
        if (check == Check.CALL_SITES) {
            var findings = new FindingList(all);
            runs.record().lead(check, findings.leadingCases());
            findings.print(runs.trial(), search.summary(all), files);
        } else {
            runs.trial().say(String.join("\n", search.summary(all)));
            FailingCases.describe(all.inOrder(), files).forEach(runs.trial()::print);
        }
        var own = runs.coverage();
        if (check == Check.CALL_SITES && own.status() == StopReason.COMPLETE && all.findings().isEmpty()
                && all.sites().tried().isEmpty()) {
            return runs.coverage(StopReason.NOT_RUN, "no case of the search by call site could inject its fault");
        }
        boolean isRefused = own.status() == StopReason.COMPLETE && all.runs().count(RunOutcome.Kind.REFUSED) > 0;
        return new Coverage(check(), isRefused ? StopReason.REFUSED : own.status(), all.runs().total(), own.reason())
                .leavingOut(search.leftOut(all));
    }
}

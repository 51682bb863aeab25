package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.SwitchRates;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.search.CaseSearch;
import java.util.Optional;
import java.util.stream.Stream;

/** A search whose cases are plans with faults before operations. Its constructor runs the test without faults. */
abstract class FaultCaseSearch implements CaseSearch<FaultResults> {
    final Runs runs;
    final CaseRuns caseRuns;
    private final String subject;

    /** Creates a search of a subject such as {@code call sites}, whose runs have these scheduling points. */
    FaultCaseSearch(Runs runs, SwitchRates points, String subject) {
        this.runs = runs;
        this.subject = subject;
        caseRuns = new CaseRuns(runs, UndisturbedRun.baseOf(runs.trial(), points));
    }

    /** Returns the results of the run without faults. */
    abstract FaultResults baseResults();

    /** Returns why a test that passes without faults has nothing to search, with the remedy. */
    abstract Optional<String> whyEmpty();

    /** Prints the results of all runs, and states what they cover. */
    abstract Coverage summarize(FaultResults all);

    @Override
    public Optional<Coverage> start() {
        var base = baseResults();
        if (base.runs().count(RunOutcome.Kind.REFUSED) > 0) {
            return Optional.of(runs.coverage());
        } else if (base.runs().count(RunOutcome.Kind.ABORTED) > 0) {
            return Optional.of(
                    runs.coverage(StopReason.NOT_RUN,
                            "nothing was enumerated: an assumption fails with the first seed"));
        }
        return whyEmpty().map(why -> triedNothing(why, base));
    }

    /** An option applies to all tests of a build, so it cannot expect each of them to have faults. */
    Coverage triedNothing(String why, FaultResults results) {
        if (runs.trial().settings().overrides().searches().isEmpty()
                && results.runs().count(RunOutcome.Kind.KNOWN) == 0) {
            throw new IllegalArgumentException("@Simulation asks to enumerate " + subject + ", but " + why);
        }
        return runs.coverage(StopReason.NOT_RUN, "nothing was enumerated: " + why);
    }

    /** Returns the coverage of a search that has tried something. */
    Coverage coverage(FaultResults all, Stream<String> leftOut) {
        var own = runs.coverage();
        boolean isRefused = own.status() == StopReason.COMPLETE && all.runs().count(RunOutcome.Kind.REFUSED) > 0;
        return new Coverage(own.check(), isRefused ? StopReason.REFUSED : own.status(), all.runs().total(),
                own.reason()).leavingOut(leftOut);
    }

    /** Returns the line with which a shard ends its part of the search with this name. */
    static String brief(String search, FaultResults own) {
        return "this shard's part of the %s: %s, %s".formatted(search, Figures.count(own.runs().total(), "run"),
                own.findings().isEmpty() ? own.runs().text() : "some failed");
    }

    @Override
    public FaultResults sum(FaultResults one, FaultResults other) {
        return one.plus(other);
    }

    @Override
    public void repeat(FaultResults results) {
        results.inOrder().forEach(caseRuns::repeat);
    }

    @Override
    public Coverage conclude(FaultResults results) {
        return summarize(baseResults().plus(results));
    }
}

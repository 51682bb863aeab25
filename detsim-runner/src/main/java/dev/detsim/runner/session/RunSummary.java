package dev.detsim.runner.session;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.report.FailureFacts;
import dev.detsim.runner.summary.ClosingTable;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.summary.SummaryRow.Section;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the rows of the closing table during one test run. A test that has several sweeps gets one row. */
public final class RunSummary {
    private final boolean hasBaseline;
    private final Set<String> simulated = new HashSet<>();
    private final Map<String, SummaryRow> rows = new LinkedHashMap<>();
    private Baseline baseline = Baseline.EMPTY;

    RunSummary(boolean hasBaseline) {
        this.hasBaseline = hasBaseline;
    }

    Baseline baseline() {
        return baseline;
    }

    void use(Baseline known) {
        baseline = known;
    }

    /** Adds tests that run without simulation. */
    public void addUnsimulated(String name, long tests, String reason) {
        put(new SummaryRow(Section.UNSIMULATED, name, tests, reason));
    }

    /** Adds the results of a subject. Tests that were skipped in every seed do not count as simulated. */
    void add(Subject subject, Verdicts verdicts) {
        if (verdicts.refusal().isPresent()) {
            return;
        }
        verdicts.tests().forEach((id, test) -> {
            var name = subject.qualified(id, test.about());
            name.filter(_ -> !(test.outcome() instanceof TestOutcome.Aborted)).ifPresent(_ -> simulated.add(id));
            if (test.outcome() instanceof TestOutcome.Failed(Throwable error)) {
                addFailure(name.orElse(subject.type().getName()), test.failed(), verdicts.seeds(),
                        FailureFacts.in(error));
            }
        });
        if (verdicts.tests().isEmpty() && !(verdicts.whole() instanceof TestOutcome.Aborted)) {
            simulated.add(subject.id());
        }
        if (!verdicts.hasFailedTest() && verdicts.whole() instanceof TestOutcome.Failed(Throwable error)) {
            var facts = FailureFacts.in(error);
            addFailure(subject.isOrdinary() ? subject.type().getName() : subject.qualified(), facts.failingSeeds(),
                    verdicts.seeds(), facts);
        }
    }

    private void addFailure(String test, long failingSeeds, long seeds, FailureFacts facts) {
        if (facts.diagnosis().category() == Diagnosis.Category.TEST_ORDER) {
            rows.remove(Section.FAILED + test); // this explains a failure that the test may also have had in its usual order
        }
        put(SummaryRow.failed(test, failingSeeds, seeds, facts.diagnosis()));
        facts.symptom().filter(_ -> hasBaseline).map(symptom -> new Baseline.Entry(Baseline.method(test), symptom))
                .ifPresent(entry -> put(new SummaryRow(Section.NEW_ENTRY, entry.toString(), 0, "")));
    }

    /** Notes which entries of the baseline a sweep has matched, and which it could have matched but did not. */
    void addKnownFailures(Subject subject, Tally tally) {
        if (baseline.entries().isEmpty()) {
            return;
        }
        var ran = new HashMap<String, String>(Map.of(Baseline.method(subject.qualified()), subject.id()));
        tally.tests().forEach((id, run) -> Optional.ofNullable(run.tests().get(id))
                .ifPresent(test -> ran.put(Baseline.nameOf(subject, id, test.about()), id)));
        for (var entry : baseline.entries()) {
            var matches = tally.counters().get(CounterNames.KNOWN_FAILURE + entry);
            if (matches != null) {
                put(new SummaryRow(Section.KNOWN, entry.toString(), 0,
                        SummaryRow.share(matches.total(), tally.seeds())));
                simulated.add(ran.getOrDefault(entry.test(), entry.test()));
            } else if (ran.containsKey(entry.test()) && tally.seeds() > 1) {
                put(new SummaryRow(Section.STALE, entry.toString(), 0, SummaryRow.share(0, tally.seeds())));
            }
        }
    }

    private void put(SummaryRow row) {
        rows.putIfAbsent(row.section() + row.subject(), row);
    }

    /** Returns the table of everything so far. */
    ClosingTable table() {
        return new ClosingTable(Stream.concat(Stream.of(new SummaryRow(Section.SIMULATED, "", simulated.size(), "")),
                rows.values().stream().filter(
                        row -> row.section() != Section.STALE || !rows.containsKey(Section.KNOWN + row.subject())))
                .toList());
    }
}

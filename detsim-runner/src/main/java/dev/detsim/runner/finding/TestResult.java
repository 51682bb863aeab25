package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.SummaryRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a simulation or of a plain test class. The test framework, the JSON report and the closing table all read it.
 *
 * @param whole    the verdict on the simulation, or on the class apart from its tests
 * @param tests    the verdicts on the tests and containers of a class, by ID. A test that cannot be simulated has one only if it failed
 * @param refusals the tests that have to run without simulation
 */
public record TestResult(Verdict whole, Map<String, Verdict> tests, List<Refusal> refusals, List<TestRecord> records) {
    /**
     * The verdict on one test.
     *
     * @param source   the record that decided the outcome
     * @param findings the runs that failed the test; the first is the one that the outcome reports
     */
    public record Verdict(String id, TestOutcome outcome, Evidence evidence, TestRecord source,
            List<Occurrence> findings) {
        /** Returns the subject's description of the test, from the run that decided the outcome. */
        public Optional<Record> about() {
            return findings.stream().findFirst().map(first -> first.run().tests().get(id)).map(RunResult.Verdict::about)
                    .or(evidence::about);
        }

        /** Returns the name under which all outputs list it. */
        public String name() {
            return source.subject().nameOf(id, about());
        }

        /** Returns whether it is about a test, and not about a class or another container. */
        public boolean isTest() {
            return about().map(known -> source.subject().qualified(id, known).isPresent())
                    .orElse(!source.subject().isOrdinary());
        }

        /** Returns the checks that a passing test lacks. Any other test lists only the gaps of its sweep. */
        public List<Coverage> incomplete() {
            return !isTest() ? List.of() : outcome instanceof TestOutcome.Passed ? source.incomplete() : source.gaps();
        }

        /** Returns the class of its failure. */
        public Diagnosis diagnosis() {
            return source.explanation(id).map(TestRecord.Report::diagnosis)
                    .orElseGet(Diagnosis.Category.UNKNOWN::alone);
        }

        /** Returns the cause under which the closing table may list it with other tests. */
        public Optional<SummaryRow.Group> group() {
            return source.explanation(id).flatMap(TestRecord.Report::group);
        }

        /** Returns the check that has failed the test, or else the sweep. */
        public Check check() {
            return findings.isEmpty() ? Check.SEEDS : findings.getFirst().check();
        }

        /** Returns the number of runs of a check that have failed the test, in the record that decided. */
        public long failingRuns(Check check) {
            return source.findings().failingRuns().stream()
                    .filter(each -> each.check() == check && each.failures().containsKey(id))
                    .count();
        }
    }

    /** Returns the verdicts that outputs list: those on tests, and those on failed containers. */
    public List<Verdict> listed() {
        return Stream.concat(tests.values().stream(), Stream.of(whole))
                .filter(verdict -> verdict.isTest() || verdict.outcome.isFailed())
                .toList();
    }

    /** Returns whether anything has failed. */
    public boolean hasFailed() {
        return listed().stream().anyMatch(verdict -> verdict.outcome.isFailed());
    }
}

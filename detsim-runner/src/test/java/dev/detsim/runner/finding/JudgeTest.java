package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.Named;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.sweep.LostSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** A pass needs evidence, and nothing that is added to a record takes a failure away. */
class JudgeTest {
    private static final String WHOLE = TestRecord.WHOLE;
    private static final Subject SIMULATION = Named.of(JudgeTest.class, "simulation");
    private static final Subject CLASS = new PlainClass(Set.of("a", "b"), Optional.empty());
    private static final BaselineEntry ENTRY =
            new BaselineEntry("a", new StatedFailure("a.Error", "", ""), Optional.empty());

    private final Throwable bug = new AssertionError("bug");

    private record About(long seed) {
    }

    /** A class with tests, and with a container that has the ID {@code class}. */
    private record PlainClass(Set<String> tests, Optional<String> orderDependence) implements Subject {
        @Override
        public Class<?> type() {
            return JudgeTest.class;
        }

        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            return _ -> {};
        }

        @Override
        public boolean isOrdinary() {
            return true;
        }

        @Override
        public boolean includes(String test) {
            return tests.contains(test);
        }

        @Override
        public Optional<String> qualified(String test, Record about) {
            return Optional.of(test).filter(_ -> !test.equals("class"));
        }
    }

    enum Fact {
        PASS, ABORT, FINDING, KNOWN, REFUSAL, OUT_OF_TIME, CANCELED, REPORT, NEXT_SUBJECT
    }

    @Property(seed = "82")
    void onlyAFindingFailsATestAndNothingUndoesThat(@ForAll @Size(max = 8) List<Fact> facts) {
        var records = new ArrayList<>(List.of(new TestRecord(CLASS, false)));
        for (var fact : facts) {
            var record = records.getLast();
            switch (fact) {
                case PASS -> pass(record, "a", 1);
                case ABORT -> abort(record, "a");
                case FINDING -> record.findings().add(finding(Check.SEEDS, 0, "a", bug));
                case KNOWN -> record.add(Check.SEEDS,
                        new KnownFailure(ENTRY, "a", List.of(), List.of()), 1);
                case REFUSAL -> record.add(new Refusal("a process", Optional.empty()));
                case OUT_OF_TIME -> record.add(ended(Check.SEEDS, StopReason.OUT_OF_TIME));
                case CANCELED -> record.request(Check.RACES);
                case REPORT -> record.explain("a", new TestRecord.Report(bug, Diagnosis.Category.FAULT.alone()));
                case NEXT_SUBJECT -> records.add(new TestRecord(CLASS, false));
            }
        }
        var result = Judge.judge(records, _ -> true);
        assertThat(result.hasFailed()).isEqualTo(facts.contains(Fact.FINDING));
        if (!facts.contains(Fact.PASS) || facts.contains(Fact.FINDING) || facts.contains(Fact.REFUSAL)) {
            assertThat(result.listed()).noneMatch(verdict -> verdict.outcome() instanceof TestOutcome.Passed);
        }
    }

    @Test
    void aPassNeedsAPassingSeedAndTheEndOfEachCheck() {
        var record = new TestRecord(SIMULATION, false);
        assertThat(whole(record)).isInstanceOf(TestOutcome.Aborted.class);
        abort(record, WHOLE);
        assertThat(whole(record).thrown()).get().asString().contains("not today");
        pass(record, WHOLE, 3);
        pass(record, WHOLE, 4);
        abort(record, WHOLE);
        assertThat(whole(record)).isEqualTo(new TestOutcome.Passed(3));
        record.request(Check.FAULTS);
        assertThat(whole(record).thrown()).get().asString().contains("faults: canceled");
        record.add(ended(Check.FAULTS, StopReason.OUT_OF_TIME));
        assertThat(whole(record)).isEqualTo(new TestOutcome.Passed(3));
        record.add(ended(Check.RACES, StopReason.CANCELED));
        record.add(ended(Check.RACES, StopReason.COMPLETE));
        assertThat(whole(record)).isInstanceOf(TestOutcome.Aborted.class);
    }

    @ParameterizedTest
    @EnumSource
    void aFindingOfAnyCheckFailsWithItsReportOrWithout(Check check) {
        var record = new TestRecord(SIMULATION, false);
        pass(record, WHOLE, 0);
        record.findings().add(finding(check, 0, WHOLE, bug));
        assertThat(whole(record).thrown()).containsSame(bug);
        var report = new TestRecord.Report(new AssertionError("report"), Diagnosis.Category.FAULT.alone());
        record.explain(WHOLE, report);
        assertThat(whole(record)).isEqualTo(new TestOutcome.Failed(report.error()));
        assertThat(judge(record).listed()).singleElement()
                .extracting(TestResult.Verdict::diagnosis, TestResult.Verdict::check)
                .containsExactly(report.diagnosis(), check);
    }

    @Test
    void anErrorFailsTheClassAndNotItsTests() {
        var record = new TestRecord(CLASS, false);
        pass(record, "a", 0);
        pass(record, "class", 0);
        assertThat(outcomes(record)).containsExactly("a Passed");
        record.fail(bug);
        assertThat(outcomes(record)).containsExactly("a Passed", JudgeTest.class.getName() + " Failed");
        record.findings().add(finding(Check.SEEDS, 0, "b", bug));
        assertThat(record.failures()).isEqualTo(2);
    }

    @Test
    void aShardLeavesEverythingButAnErrorToTheMergeStep() {
        var record = new TestRecord(CLASS, true);
        pass(record, "a", 0);
        record.findings().add(finding(Check.SEEDS, 0, "b", bug));
        record.add(new Refusal("a process", Optional.empty()));
        assertThat(outcomes(record)).containsExactly("a Deferred", "b Deferred");
        record.fail(bug);
        assertThat(whole(record)).isEqualTo(new TestOutcome.Failed(bug));
    }

    @Test
    void theRestOfARefusedClassNeedsItsOwnSweep() {
        var first = new TestRecord(CLASS, false);
        Stream.of("a", "b", "class").forEach(test -> pass(first, test, 0));
        first.add(new Refusal("a process", Optional.of(new PlainClass(Set.of("b"), Optional.empty()))));
        assertThat(outcomes(first)).containsExactly("a Aborted");
        assertThat(judge(first).tests()).extractingByKey("class").extracting(TestResult.Verdict::outcome)
                .isEqualTo(new TestOutcome.Deferred());
        var rest = new TestRecord(CLASS, false);
        pass(rest, "a", 0);
        abort(rest, "class");
        assertThat(outcomes(first, rest)).containsExactly("a Passed");
        assertThat(judge(first, rest).tests()).extractingByKey("class").extracting(TestResult.Verdict::outcome)
                .isInstanceOf(TestOutcome.Aborted.class);
        rest.request(Check.RACES);
        assertThat(outcomes(first, rest, new TestRecord(CLASS, false))).containsExactly("a Aborted");
    }

    @Test
    void aFailureOfATestThatIsNotSelectedFailsTheClass() {
        var record = new TestRecord(CLASS, false);
        pass(record, "a", 0);
        record.findings().add(finding(Check.SEEDS, 0, "b", bug));
        var result = Judge.judge(List.of(record), "a"::equals);
        assertThat(result.tests()).containsOnlyKeys("a");
        assertThat(result.whole().outcome()).isEqualTo(new TestOutcome.Failed(bug));
        assertThat(outcomes(record)).containsExactly("a Passed", "b Failed");
    }

    @Test
    void theReportedFailureDoesNotDependOnWhenItWasAdded() {
        var record = new TestRecord(CLASS, false);
        record.findings().add(finding(Check.CORPUS, 0, "a", new LostSeed("crashed")));
        record.findings().add(finding(Check.SEEDS, 0, "a", new AssertionError()));
        record.findings().add(finding(Check.FAULTS, 2, "a", new AssertionError()));
        record.findings().add(finding(Check.FAULTS, 1, "a", bug));
        record.findings().add(finding(Check.FAULTS, 3, "b", bug));
        assertThat(judge(record).listed().getFirst())
                .extracting(TestResult.Verdict::outcome, test -> test.failingRuns(Check.FAULTS))
                .containsExactly(new TestOutcome.Failed(bug), 2L);
        var ordered = new TestRecord(new PlainClass(Set.of("a"), Optional.of("after b")), false);
        ordered.findings().add(finding(Check.TEST_ORDER, 0, "a", bug));
        assertThat(judge(record, ordered).listed().getFirst().source()).isSameAs(ordered);
    }

    @Test
    void aRefusedClassKeepsItsFailedTestsAndTheirContainers() {
        var record = new TestRecord(CLASS, false);
        Stream.of("a", "b", "class").forEach(test -> pass(record, test, 0));
        record.findings().add(finding(Check.SEEDS, 0, "a", bug));
        record.add(new Refusal("a process", Optional.empty()));
        assertThat(judge(record).tests()).containsOnlyKeys("a", "class");
    }

    @Test
    void aPassListsItsIncompleteChecks() {
        var record = new TestRecord(CLASS, false);
        Stream.of("a", "class").forEach(test -> pass(record, test, 0));
        abort(record, "b");
        record.add(ended(Check.CORPUS, StopReason.COMPLETE));
        record.add(ended(Check.SEEDS, StopReason.OUT_OF_TIME));
        record.add(ended(Check.FAULTS, StopReason.OUT_OF_TIME));
        record.requestByDefault(Check.RACES);
        assertThat(outcomes(record)).contains("a Aborted");
        record.add(ended(Check.RACES, StopReason.NOT_RUN));
        assertThat(judge(record).tests().values()).flatMap(TestResult.Verdict::incomplete).map(Coverage::text)
                .containsExactly("faults: out of time after 1 run", "races: not run");
        record.fail(bug);
        assertThat(record.incomplete()).map(Coverage::check).containsExactly(Check.FAULTS);
        record.addGap(ended(Check.SEEDS, StopReason.NOT_RUN));
        assertThat(judge(record).tests().values()).flatMap(TestResult.Verdict::incomplete).map(Coverage::check)
                .containsExactly(Check.FAULTS, Check.SEEDS, Check.SEEDS);
    }

    @Test
    void theRecordKeepsKnownFailuresRacesAndCounts() {
        var record = new TestRecord(SIMULATION, false);
        var known = new KnownFailure(ENTRY, WHOLE, List.of(), List.of());
        var write = new Race.Access("main", "Hits.hit(Hits.java:7)", true);
        for (int seed = 0; seed < 2; seed++) {
            record.countRun(Check.SEEDS);
            record.add(Check.SEEDS, known, 1);
            record.findings().add(new Race(seed, "Hits.count", write, write));
        }
        record.addEffectOfRaces("harmless");
        assertThat(record.effectOfRaces()).contains("harmless");
        assertThat(record.runs(Check.SEEDS)).isEqualTo(2);
        assertThat(record.known(Check.SEEDS)).isEqualTo(Map.of(known, 2L));
        assertThat(record.findings().races()).map(Race::seed).containsExactly(0L);
    }

    @Test
    void aTestIsDescribedAsItsFirstPassingSeedSawIt() {
        var record = new TestRecord(CLASS, false);
        abort(record, "a");
        record.add("a", Evidence.NONE);
        assertThat(judge(record).listed().getFirst().evidence()).extracting(Evidence::about, Evidence::isSwept)
                .containsExactly(about("a", 0), true);
        pass(record, "a", 3);
        assertThat(judge(record).listed().getFirst())
                .extracting(TestResult.Verdict::about, TestResult.Verdict::check, test -> test.outcome().thrown())
                .containsExactly(about("a", 3), Check.SEEDS, Optional.empty());
    }

    private static Coverage ended(Check check, StopReason status) {
        return new Coverage(check, status, 1, Optional.empty());
    }

    private static void pass(TestRecord record, String test, long seed) {
        record.add(test, new Evidence(about(test, seed), true, OptionalLong.of(seed), Optional.empty()));
    }

    private static void abort(TestRecord record, String test) {
        record.add(test, new Evidence(about(test, 0), true, OptionalLong.empty(),
                Optional.of(new TestAbortedException("not today"))));
    }

    private static Optional<Record> about(String test, long seed) {
        return test.equals(WHOLE) ? Optional.empty() : Optional.of(new About(seed));
    }

    private static Occurrence finding(Check check, int order, String test, Throwable thrown) {
        var tests = about(test, 7)
                .map(about -> Map.of(test, new RunResult.Verdict(Optional.of(thrown), about, Optional.empty())))
                .orElse(Map.of());
        var run = new RunResult(7, Optional.of(thrown), 1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(), tests);
        return new Occurrence(check, CLASS, order, new Occurrence.Seed(RunPlan.of(7)), run, Map.of(test, thrown));
    }

    private static TestResult judge(TestRecord... records) {
        return Judge.judge(List.of(records), _ -> true);
    }

    private static TestOutcome whole(TestRecord record) {
        return judge(record).whole().outcome();
    }

    private static List<String> outcomes(TestRecord... records) {
        return judge(records).listed().stream()
                .map(test -> test.name() + " " + test.outcome().getClass().getSimpleName()).toList();
    }
}

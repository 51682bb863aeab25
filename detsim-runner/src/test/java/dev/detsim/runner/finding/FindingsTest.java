package dev.detsim.runner.finding;

import static dev.detsim.runner.finding.Finding.Level.FAILURE;
import static dev.detsim.runner.finding.Finding.Level.NOTICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.detsim.ErrorHandlingError;
import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.SymptomError;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.Named;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.sweep.DataRaceError;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** The store keeps the worst occurrence of each bug, and no failing run is lost. */
class FindingsTest {
    private static final Subject TEST = Named.of(FindingsTest.class, "simulation");
    private static final StackTraceElement PLACE = new StackTraceElement("com.example.Store", "size", "Store.java", 7);
    private static final Race.Access WRITE = new Race.Access("main", "Hits.hit(Hits.java:7)", true);

    private final Findings findings = new Findings();

    /** Bugs at one place, the worst first. */
    enum Sighting {
        LOCK(HandlingOracle.LOCK, true), CRASH(HandlingOracle.CRASH, true), LATER_CRASH(HandlingOracle.CRASH, false),
        SILENCE(HandlingOracle.SILENCE, false);

        final HandlingOracle oracle;
        final boolean isFailure;

        Sighting(HandlingOracle oracle, boolean isFailure) {
            this.oracle = oracle;
            this.isFailure = isFailure;
        }

        Bug.Handling bug() {
            return FailureIdentity.of(TEST)
                    .of(new HandlingBug(oracle, isFailure, PLACE, CallError.IO_ERROR, false, List.of()));
        }
    }

    @Property(seed = "131")
    void theWorstOccurrenceRemainsInAnyOrder(@ForAll @Size(min = 1, max = 6) List<Sighting> seen) {
        var store = new Findings();
        var claims = new Findings();
        for (int index = 0; index < seen.size(); index++) {
            var each = seen.get(index);
            assertThat(claims.claim(each.bug(), each.isFailure ? FAILURE : NOTICE))
                    .isEqualTo(seen.stream().limit(index).allMatch(earlier -> each.compareTo(earlier) < 0));
            if (each.isFailure) {
                store.add(failing(Check.ERROR_HANDLING, index, new ErrorHandlingError(each.bug().details())));
            } else {
                var run = occurrence(Check.ERROR_HANDLING, index, Optional.empty(), List.of(), Recording.NONE);
                store.addNotice(each.bug(), () -> run);
            }
        }
        var worst = Collections.min(seen);
        assertThat(Stream.concat(store.failuresOf("").stream(), store.notices(SymptomRules.NOTICE).stream()))
                .map(Finding::bug, Finding::isFailure, Finding::runs).containsExactly(
                        tuple(worst.bug(), worst.isFailure,
                                seen.stream().filter(each -> each.isFailure == worst.isFailure).count()));
        assertThat(store.notices(SymptomRules.NOTICE))
                .allMatch(notice -> notice.first().order() == seen.indexOf(worst));
        assertThat(store.failingRuns()).hasSize((int) seen.stream().filter(each -> each.isFailure).count())
                .hasSize(store.countFailingRuns());
    }

    @Test
    void runsWithOneFailureAreOneFindingInTheOrderOfTheirRanks() {
        var lost = new AssertionError("an order is lost");
        Stream.of(3, 1).forEach(order -> findings.add(failing(Check.CALL_SITES, order, lost)));
        findings.add(failing(Check.CALL_SITES, 2, new SymptomError("a node has exited", null)));
        assertThat(findings.failuresOf("")).map(each -> each.bug().kind(), each -> each.first().order(), Finding::runs)
                .containsExactly(tuple(Bug.Kind.EXCEPTION, 1, 2L), tuple(Bug.Kind.SYMPTOM, 2, 1L));
        findings.rank(Check.CALL_SITES, List.of(2, 3));
        assertThat(findings.failingRuns()).map(Occurrence::order).containsExactly(2, 3, 1);
        assertThat(findings.failuresOf("")).map(each -> each.first().order()).containsExactly(2, 3);
        assertThat(findings.failuresOf("another test")).isEmpty();
        assertThat(findings.notices(SymptomRules.NOTICE)).isEmpty();
    }

    @Test
    void aDataRaceIsANoticeUntilItFailsARun() {
        var total = new Race(1, "Hits.total", WRITE, WRITE);
        var count = new Race(2, "Hits.count", WRITE, WRITE);
        Stream.of(total, total, count).forEach(findings::add);
        findings.add(failing(Check.SEEDS, 0, new AssertionError()));
        findings.add(occurrence(Check.RACES, 0, Optional.of(DataRaceError.of(List.of(count))), List.of(count),
                Recording.NONE));
        findings.add(count);
        assertThat(findings.dataRaces()).map(Finding::level, Finding::runs).containsExactly(tuple(FAILURE, 1L),
                tuple(NOTICE, 2L));
        assertThat(findings.races()).containsExactly(count, total);
        assertThat(findings.notices(SymptomRules.NOTICE)).isEmpty();
    }

    @Test
    void ignoredNoticesDisplaceNoOthersAndTheirNumberIsBounded() {
        IntStream.range(0, 10_001).forEach(index -> findings.addNotice(symptom(index), FindingsTest::passing));
        findings.addNotice(symptom(9_999), () -> {
            throw new AssertionError("only the first run is kept");
        });
        assertThat(findings.notices(SymptomRules.NOTICE)).hasSize(100);
        assertThat(findings.notices(new SymptomRules(SymptomRules.Mode.NOTICE, List.of("early"))))
                .map(each -> each.bug().identity(), Finding::runs, each -> each.sightings().size())
                .containsExactly(tuple("form 9999", 2L, 1));
    }

    @Test
    void theCauseOfAFailureIsNoNotice() {
        var exit = new Symptom(Symptom.Type.EXIT, "form 1", "exits", Optional.empty(),
                new Symptom.Origin("n1", "", 0, 0), 1);
        Stream.of(1, 2).forEach(index -> findings.addNotice(symptom(index), FindingsTest::passing));
        findings.add(occurrence(Check.SEEDS, 0, Optional.of(new AssertionError()), List.of(),
                Recording.NONE.showing(new Symptoms(List.of(exit), List.of(exit), List.of(), true))));
        assertThat(findings.notices(SymptomRules.NOTICE)).map(each -> each.bug().identity()).containsExactly("form 2");
    }

    private static Bug symptom(int index) {
        return new Bug.Observed(
                new LikelyBug("form " + index, "a node exits", Optional.empty(), new Symptom.Origin("", "", 0, 0),
                        List.of(index < 9_999 ? "early" : "late")));
    }

    private static Occurrence passing() {
        return occurrence(Check.SEEDS, 0, Optional.empty(), List.of(), Recording.NONE);
    }

    private static Occurrence failing(Check check, int order, Throwable thrown) {
        return occurrence(check, order, Optional.of(thrown), List.of(), Recording.NONE);
    }

    private static Occurrence occurrence(Check check, int order, Optional<Throwable> thrown, List<Race> races,
            Recording recording) {
        var run = new RunResult(7, thrown, 1, 1, 1, recording, new TreeMap<>(), List.of(), races, Map.of(), List.of(),
                RunStatus.ENDED);
        return new Occurrence(check, TEST, order, new Occurrence.Seed(RunPlan.of(7)), run,
                thrown.map(own -> Map.of("", own)).orElse(Map.of()));
    }
}

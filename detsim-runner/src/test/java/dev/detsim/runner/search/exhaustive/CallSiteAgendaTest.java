package dev.detsim.runner.search.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.CutResult;
import dev.detsim.core.trace.Evidence;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Survey;
import dev.detsim.core.trace.SystemCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The order of the cases, with scripted runs. Each call site has three calls, and the only fault is a kill. */
@NullMarked
class CallSiteAgendaTest {
    private static final Origin BASE =
            new Origin(RunPlan.of(0).struck(List.of()), false);

    /** Stands for the site of a restart. */
    private static final long RESTART = 0;

    private final CallSiteAgenda agenda = new CallSiteAgenda(0, 0, 1);

    private static CallSurvey.Sample sample(Operation operation, int number) {
        return new CallSurvey.Sample(new Survey.Target("n", Survey.Role.PROGRAM, List.of("KILL"), 1_000_000, number,
                List.of(new Survey.Visit(operation, CallPart.OTHER, "call " + number))), 0, true, 1_000_000, false,
                number);
    }

    private static RunResult reaching(int... ids) {
        return run(Optional.empty(), ids);
    }

    /** Sites whose IDs have the same last digit are one place. A fault has hit site 1. */
    private static RunResult run(Optional<CallSurvey.Sample> survivor, int... ids) {
        var sites = IntStream.of(ids)
                .mapToObj(id -> new CallSurvey.CallSite(id, "file " + id % 10, SystemCall.FSYNC, id,
                        IntStream.range(0, 3).mapToObj(call -> sample(Operation.FSYNC, 10 * id + call)).toList()))
                .toList();
        return run(new CallSurvey(sites, List.of(), 1, true, survivor));
    }

    private static RunResult run(CallSurvey calls) {
        var survey = new Survey(List.of(), List.of(), List.of(), false, List.of(), 0, calls);
        var recording =
                Recording.NONE.with(
                        new Evidence(List.of(), CutResult.NONE, survey, List.of(), List.of(), List.of(), List.of(),
                                List.of(), HandlingSurvey.NONE, Optional.empty()));
        return new RunResult(0, Optional.empty(), 1, 1, 0, recording, new TreeMap<>(), List.of(), Map.of());
    }

    private static List<Long> rest(CallSiteAgenda agenda) {
        return Stream.generate(agenda::next).takeWhile(Optional::isPresent).map(Optional::orElseThrow)
                .map(next -> next.isRestart() ? RESTART : next.site())
                .toList();
    }

    @Test
    void thePlacesTakeTurns() {
        agenda.addBase(BASE, reaching(3, 1, 2));
        assertThat(rest(agenda)).containsExactly(3L, 1L, 2L, 3L, 1L, 2L, 3L, 1L, 2L);
    }

    @Test
    void theStacksOfAPlaceShareItsTurns() {
        agenda.addBase(BASE, reaching(1, 11, 21, 2));
        var order = rest(agenda);
        assertThat(List.of(order.get(1), order.get(3), order.get(5))).containsOnly(2L);
        assertThat(List.of(order.get(0), order.get(2), order.get(4))).containsExactlyInAnyOrder(1L, 11L, 21L);
        assertThat(order).hasSize(12);
    }

    @Test
    void callsThatChangeFilesBeginAndCallsWithoutErrorsAreOnePlace() {
        var calls = List.of(SystemCall.LOOKUP, SystemCall.OTHER_DISK, SystemCall.READ, SystemCall.RENAME);
        agenda.addBase(
                BASE, run(
                        new CallSurvey(calls.stream()
                                .map(call -> new CallSurvey.CallSite(calls.indexOf(call), "file " + call, call, 1,
                                        List.of(sample(Operation.DISK, 1))))
                                .toList(), List.of(), 0, true, Optional.empty())));
        assertThat(Stream.generate(agenda::next).limit(4)
                .map(next -> next.orElseThrow().call().errors().isEmpty() ? "other" : next.orElseThrow().call().word()))
                .containsExactly("rename", "other", "read", "other");
    }

    @Test
    void theFormsOfFaultsTakeTurns() {
        var target =
                new Survey.Target("n", Survey.Role.PROGRAM, List.of("POWER_OFF", "PAUSE", "KILL", "DISK_ERROR"), 1, 1,
                        List.of(new Survey.Visit(Operation.FSYNC, CallPart.OTHER, "")));
        var sample = new CallSurvey.Sample(target, 0, true, 1, false, 0);
        agenda.addBase(BASE,
                run(new CallSurvey(
                        List.of(new CallSurvey.CallSite(1, "file", SystemCall.FSYNC, 2, List.of(sample, sample))),
                        List.of(), 0,
                        true, Optional.empty())));
        assertThat(Stream.generate(agenda::next).limit(7).map(next -> next.orElseThrow().action())).containsExactly(
                "lasting EIO", "kill",
                "single EIO", "thread stall", "thread stall and single EIO", "power failure", "lasting EIO");
    }

    @Test
    void theRestartOfASurvivingProcessIsAPlaceOfItsOwn() {
        agenda.addBase(BASE, reaching(1, 2));
        agenda.addCase(agenda.next().orElseThrow(), run(Optional.of(sample(Operation.END, 99))), false);
        assertThat(agenda.restarts()).isOne();
        assertThat(rest(agenda)).containsExactly(2L, RESTART, 1L, 2L, 1L, 2L);
    }

    @Test
    void aRestartLikeAFailingOneWaits() {
        agenda.addBase(BASE, reaching(1, 2));
        var survives = run(Optional.of(sample(Operation.END, 99)));
        agenda.addCase(agenda.next().orElseThrow(), survives, false);
        agenda.addCase(agenda.next().orElseThrow(), reaching(), false);
        var restart = agenda.next().orElseThrow();
        agenda.addCase(agenda.next().orElseThrow(), survives, false);
        agenda.addCase(restart, reaching(), true);
        assertThat(rest(agenda)).containsExactly(2L, 2L, RESTART, 1L);
    }

    /** A second bug may have the same trigger, and a search with a budget never runs out of other cases. */
    @Test
    void theWaitOfRelativesEndsWhileOtherCasesAreLeft() {
        agenda.addBase(BASE, reaching(
                IntStream.concat(IntStream.of(1), IntStream.range(0, 50).map(index -> 10 * index + 2)).toArray()));
        agenda.addCase(agenda.next().orElseThrow(), reaching(), true);
        assertThat(rest(agenda).indexOf(1L)).isEqualTo(Backoff.FIRST_WAIT);
    }

    @Test
    void theFirstCaseHasNoEarlierFaultAndTakesTheThreadThatHasComeFurthest() {
        agenda.addBase(BASE, reaching(1));
        var kill = new Survey.Target("n", Survey.Role.PROGRAM, List.of("KILL"), 1, 1,
                List.of(new Survey.Visit(Operation.FSYNC, CallPart.OTHER, "")));
        var later = new CallSurvey.Sample(kill, 1, true, 1, false, 99);
        var seed =
                run(new CallSurvey(List.of(new CallSurvey.CallSite(1, "file 1", SystemCall.FSYNC, 1, List.of(later))),
                        List.of(new FaultCases.Case(kill, 0, FaultKind.KILL, 0).fault()), 0, true, Optional.empty()));
        IntStream.range(0, 1000).forEach(_ -> agenda.addSeed(BASE, seed));
        assertThat(agenda.next().orElseThrow().label().steps()).containsExactly("kill before call 12");
        assertThat(agenda.next().orElseThrow().label().steps()).startsWith("1 random fault");
    }

    @Test
    void passingRunsDoNotDisplaceTheCallsOfAFailingOne() {
        agenda.addSeed(new Origin(RunPlan.of(1), true), reaching(1));
        IntStream.range(0, 100).forEach(_ -> agenda.addSeed(BASE, reaching(1)));
        assertThat(Stream.generate(agenda::next).takeWhile(Optional::isPresent)
                .map(next -> next.orElseThrow().plan().seed()))
                .hasSize(27).endsWith(0L, 1L, 1L, 1L);
    }

    @Test
    void casesLikeAFailingOneGoLastButAreNotDropped() {
        agenda.addBase(BASE, reaching(1, 2));
        agenda.addCase(agenda.next().orElseThrow(), reaching(), true);

        assertThat(rest(agenda)).containsExactly(2L, 2L, 2L, 1L, 1L);
    }

    @Test
    void theCallsOfAFailingSeedGoLast() {
        agenda.addSeed(new Origin(RunPlan.of(1), true), reaching(1));
        agenda.addBase(BASE, reaching(2));

        assertThat(rest(agenda)).containsExactly(2L, 2L, 2L, 1L, 1L, 1L);
    }

    @Test
    void onlyACaseThatReachesSomethingNewIsAStartingPoint() {
        agenda.addBase(BASE, reaching(1));
        agenda.addCase(agenda.next().orElseThrow(), reaching(1), false);
        assertThat(agenda.size()).isEqualTo(2);

        agenda.addCase(agenda.next().orElseThrow(), reaching(1, 2), false);
        assertThat(agenda.size()).isEqualTo(7);
        assertThat(agenda.next()).get().extracting(CallSiteAgenda.Case::site, next -> next.label().depth())
                .containsExactly(2L, 2);
    }

    @Test
    void shardsDivideThePlacesOfTheRunWithoutFaults() {
        var shards = List.of(new CallSiteAgenda(0, 0, 2), new CallSiteAgenda(0, 1, 2));
        shards.forEach(shard -> shard.addBase(BASE, reaching(1, 2, 3, 4, 5, 6)));
        var cases = shards.stream().map(CallSiteAgendaTest::rest).toList();

        assertThat(cases.getFirst()).isNotEmpty().doesNotContainAnyElementsOf(cases.getLast());
        assertThat(cases.getFirst().size() + cases.getLast().size()).isEqualTo(18);
    }

    /** Place 7 appears only in seeds. By its name, it would belong to only one of the shards. */
    @Test
    void aShardGivesTheFirstCaseToEachPlaceThatOnlyItsOwnRunsReach() {
        var firstCases = IntStream.range(0, 2).mapToObj(index -> {
            var shard = new CallSiteAgenda(0, index, 2);
            shard.addBase(BASE, reaching(1));
            shard.addSeed(BASE, reaching(1, 7));
            return rest(shard).subList(0, 2);
        });
        assertThat(firstCases).containsExactlyInAnyOrder(List.of(1L, 7L), List.of(7L, 1L));
    }
}

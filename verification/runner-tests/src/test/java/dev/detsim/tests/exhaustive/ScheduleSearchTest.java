package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.bugs.corners.Corners;
import dev.detsim.tests.bugs.textbook.FirstTries;
import dev.detsim.tests.bugs.textbook.Mistake;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The search of schedules reaches what theory predicts, ends, and never claims more than it has shown. */
@Tag("slow")
class ScheduleSearchTest {
    private static final SwitchRates ALL_POINTS = new SwitchRates(0, 0, 0, true, true);

    /** Runs every schedule with at most so many preemptions, or the first {@code most} of them, and returns the runs. */
    private static List<RunResult> schedules(SimBody body, int bound, int most) {
        var options = RunOptions.of(RunPlan.of(0).onProcessors(4).scheduled(
                new ThreadPlan(Optional.of(ALL_POINTS), List.of(), Delays.NONE, Optional.of(List.of()),
                        Optional.empty(), true)));
        record Next(List<Exploration.Choice> choices, int preemptions) {
        }
        var runs = new ArrayList<RunResult>();
        for (var open = new ArrayDeque<>(List.of(new Next(List.of(), 0))); !open.isEmpty() && runs.size() < most;) {
            var next = open.remove();
            runs.add(Worlds.run(options.exploring(Exploration.ofSchedule(next.choices())), body));
            for (var branch : runs.getLast().recording().evidence().survey().branches()) {
                int used = next.preemptions() + (branch.isPreemption() ? 1 : 0);
                IntStream
                        .range(1, used <= bound && open.size() < most ? branch.options() : 0).forEach(
                                option -> open.add(new Next(
                                        Stream.concat(next.choices().stream(),
                                                Stream.of(new Exploration.Choice(branch.index(), option))).toList(),
                                        used)));
            }
        }
        return runs;
    }

    /** An order of two threads with three steps each needs one preemption less than it has switches. */
    @ParameterizedTest
    @CsvSource({"0, 2", "1, 6", "2, 14", "3, 18", "4, 20"})
    @SuppressWarnings("JdkObsolete") // Each synchronized append is one step.
    void reachesEachOrderOfTwoThreads(int bound, int expected) {
        var orders = new ConcurrentSkipListSet<String>();
        var runs = schedules(_ -> {
            var steps = new StringBuffer();
            ThreadPrograms.together(() -> steps.append('a').append('a').append('a'),
                    () -> steps.append('b').append('b').append('b'));
            orders.add(steps.toString());
        }, bound, Integer.MAX_VALUE);
        assertThat(orders).hasSize(expected);
        assertThat(runs).extracting(RunResult::hash).doesNotHaveDuplicates();
    }

    static Stream<Named<Mistake>> programs() {
        return Stream.of(FirstTries.ALL, Mistake.ALL, Corners.ALL).flatMap(List::stream)
                .map(program -> Named.of(program.name(), program));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void aFixedProgramGivesNoFalseAlarm(Mistake program) {
        assertThat(schedules(_ -> program.right().run(), 2, 300))
                .allSatisfy(run -> assertThat(run.failure()).isEmpty());
    }

    @Test
    void findsABugWithTheFewestPreemptionsAndItsPlanReplays() {
        var found = Outcome.of(ThreadPrograms.class, "givesUp");
        assertThat(found.failed()).containsSubsequence("a schedule with 3 preemptions fails; all ",
                " with at most 2 preemptions pass");
        assertThat(Outcome.of(ThreadPrograms.class, "givesUp", "plan", found.plan()).failed())
                .contains("expected: <3> but was: <2>")
                .doesNotContain("diverged");
    }

    @Test
    void aSpinLoopAddsFewSchedules() {
        assertThat(schedules(_ -> new ThreadPrograms().spins(), 2, 1000)).hasSizeBetween(3, 999)
                .allMatch(RunResult::passed);
    }

    @Test
    void aPassSaysWhatWasNotVaried() {
        assertThat(Outcome.of(ThreadPrograms.class, "sleepsInsteadOfJoining").passed()).containsSubsequence(
                "no schedule has more",
                "this is no proof", "without scheduling points", "random data", "timers", "spurious wakeups");
    }

    @Test
    void aSearchThatRunsOutOfTimeClaimsOnlyACompleteBound() {
        assertThat(Outcome.of(ThreadPrograms.class, "hasTooManySchedules", "enumerate", "schedules:1ms").passed())
                .contains("no bound on preemptions was completed", "before the time was used up");
    }

    @ParameterizedTest
    @CsvSource({"strandsAnItem, 1 preemption", "spinsTooBriefly, 0 preemptions"})
    void findsABugAtAReleaseOrYieldAndItsPlanReplays(String program, String bound) {
        var found = Outcome.of(WindowPrograms.class, program);
        assertThat(found.failed()).contains("a schedule with " + bound + " fails");
        assertThat(Outcome.of(WindowPrograms.class, program, "plan", found.plan()).failed()).contains("the bug")
                .doesNotContain("diverged");
    }

    @Test
    void seedsFindABugAtARelease() {
        assertThat(Outcome.of(WindowPrograms.class, "strandsAnItem", "enumerate", "off", "seeds", "200").failed())
                .contains("the bug");
    }

    @ParameterizedTest
    @CsvSource({"spinsUntilReady, spin loop", "hasTwoWaiters, for one monitor"})
    void aPassNamesOnlyTheGapsThatItHasMet(String program, String gap) {
        assertThat(Outcome.of(WindowPrograms.class, program).passed()).containsOnlyOnce("in this test: ").contains(gap)
                .doesNotContain("no schedule has more");
    }
}

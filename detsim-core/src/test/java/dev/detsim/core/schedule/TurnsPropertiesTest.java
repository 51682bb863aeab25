package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.schedule.Play.Act;
import dev.detsim.core.schedule.Play.Verb;
import dev.detsim.core.schedule.Play.Way;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** What holds for the turns of all threads under all seeds. */
class TurnsPropertiesTest {
    /** The others are virtual. */
    private static final int PLATFORM_THREADS = 2;

    /** A thread that makes room chooses its successor on the spot, past the loop: the one that the loop would have chosen, at the same time. */
    @Property(tries = 2_000)
    void theShortCutMakesTheMovesOfTheLoop(@ForAll long seed, @ForAll("threads") List<List<Act>> threads) {
        Play loop = play(seed, threads, Way.LOOP);
        Play shortCut = play(seed, threads, Way.SHORT_CUT);
        assertThat(shortCut.done).isEqualTo(loop.done);
        assertThat(shortCut.hash()).isEqualTo(loop.hash());
        assertThat(shortCut.steps()).isEqualTo(loop.steps());
    }

    @Property(tries = 500)
    void aRunIsReplayedFromItsTurns(@ForAll long seed, @ForAll("threads") List<List<Act>> threads) {
        RunPlan plan = RunPlan.of(seed);
        Schedule drawn = Schedule.of(plan);
        TurnRecorder turns = new TurnRecorder(drawn, Integer.MAX_VALUE);
        Play first = play(drawn.by(turns, turns), threads, Way.SHORT_CUT);
        Schedule listed =
                Schedule.of(plan.seeded(seed + 1).scheduled(new ThreadPlan(Optional.empty(), List.of(), Delays.NONE,
                        Optional.empty(), turns.turns())));
        assertThat(play(listed, threads, Way.SHORT_CUT).done).isEqualTo(first.done);
    }

    /** The one difference: past the loop the step goes on, and with it the count of its reads of the clock. */
    @Example
    void aThreadThatPollsIsFoundOutSoonerPastTheLoop() {
        List<List<Act>> polls = List.of(List.of(new Act(Verb.POLL, 21), new Act(Verb.POLL, 1)));
        assertThat(play(1, polls, Way.SHORT_CUT).steps()).isEqualTo(play(1, polls, Way.LOOP).steps() + 1);
    }

    private static Play play(long seed, List<List<Act>> threads, Way way) {
        return play(Schedule.of(RunPlan.of(seed)), threads, way);
    }

    private static Play play(Schedule schedule, List<List<Act>> threads, Way way) {
        Play play = new Play(schedule, way);
        threads.stream().limit(PLATFORM_THREADS).forEach(play::with);
        List<Carriers> ofProcesses = List.of(new Carriers(1, 2, 1), new Carriers(1, 2, 1));
        for (int i = PLATFORM_THREADS; i < threads.size(); i++) {
            play.with(ofProcesses.get(i % 2), threads.get(i));
        }
        return play.run();
    }

    @Provide
    Arbitrary<List<List<Act>>> threads() {
        return threads(EnumSet.complementOf(EnumSet.of(Verb.POLL)));
    }

    private static Arbitrary<List<List<Act>>> threads(Set<Verb> verbs) {
        Arbitrary<Verb> verb = Arbitraries.of(Arrays.stream(Verb.values()).filter(verbs::contains).toList());
        return Combinators.combine(verb, Arbitraries.integers().between(0, 40)).as(Act::new).list().ofMaxSize(30)
                .list().ofMinSize(1).ofMaxSize(7);
    }

    /** What each condition of {@link Turns#mayChoose} is for: without it, threads that do only this are found to run otherwise. */
    @Example
    void aShortCutThatAsksNobodyIsFound() {
        for (Set<Verb> verbs : List.of(Set.of(Verb.YIELD, Verb.SLEEP), Set.of(Verb.YIELD, Verb.LOCK, Verb.UNLOCK),
                Set.of(Verb.YIELD, Verb.PAUSE))) {
            assertThat(threads(verbs).sampleStream().limit(200)).as("with " + verbs)
                    .anyMatch(threads -> !play(1, threads, Way.CARELESS).done.equals(play(1, threads, Way.LOOP).done));
        }
    }
}

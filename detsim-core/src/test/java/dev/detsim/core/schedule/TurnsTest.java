package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.schedule.Play.Act;
import dev.detsim.core.schedule.Play.Done;
import dev.detsim.core.schedule.Play.Verb;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Who runs next, and when. */
class TurnsTest {
    private static final int SEEDS = 6_000;
    private static final List<Act> YIELDS = Collections.nCopies(20, Act.YIELD);

    private static Play threeThatYield(long seed) {
        return Play.of(seed).with(YIELDS).with(YIELDS).with(YIELDS).run();
    }

    /**
     * Any ready thread is as likely; but under a fifth of the seeds the youngest goes first half of the time. So the youngest of three is
     * first under 4/5 * 1/3 + 1/5 * 2/3 of 6,000, which is 2,400, and each other under 1,800. Three sigma are 115.
     */
    @Test
    void anyThreadMayBeFirst() {
        int[] firsts = new int[3];
        for (long seed = 0; seed < SEEDS; seed++) {
            firsts[threeThatYield(seed).done.getFirst().thread()]++;
        }
        assertThat(firsts[0]).isBetween(1_685, 1_915);
        assertThat(firsts[1]).isBetween(1_685, 1_915);
        assertThat(firsts[2]).isBetween(2_285, 2_515);
    }

    @Test
    void eachSeedHasAnOrderOfItsOwn() {
        Set<List<Integer>> orders = new HashSet<>();
        for (long seed = 0; seed < 100; seed++) {
            orders.add(threeThatYield(seed).done.stream().map(Done::thread).toList());
        }
        assertThat(orders).hasSizeGreaterThan(95);
    }

    /** The first thread pauses the process of the second, and goes on. */
    @Test
    void threadsOfAPausedProcessWait() {
        Play play = Play.of(1).with(List.of(new Act(Verb.PAUSE, 41), new Act(Verb.SLEEP, 10)))
                .with(List.of(new Act(Verb.SLEEP, 30), Act.YIELD)).run();
        long paused = time(play, 0, Verb.PAUSE);
        assertThat(time(play, 1, Verb.YIELD)).isGreaterThanOrEqualTo(paused + 41_000);
        assertThat(time(play, 0, Verb.SLEEP)).isEqualTo(paused);
    }

    @Test
    void othersGoOnWhileAThreadIsHeldUp() {
        Play play = Play.of(1).with(List.of(new Act(Verb.HOLD_UP, 500), Act.YIELD))
                .with(List.of(new Act(Verb.SLEEP, 10), Act.YIELD)).run();
        assertThat(time(play, 0, Verb.YIELD)).isBetween(500_000L, 600_000L);
        assertThat(time(play, 1, Verb.YIELD)).isBetween(10_000L, 110_000L);
    }

    @Test
    void theTimerOfACanceledDelayDoesNotEndTheNext() {
        Play play = Play.of(1).with(List.of(new Act(Verb.HOLD_UP, 500), new Act(Verb.HOLD_UP, 2_000), Act.YIELD))
                .with(List.of(new Act(Verb.SLEEP, 100), new Act(Verb.CANCEL_DELAYS, 0))).run();
        assertThat(time(play, 0, Verb.YIELD)).isBetween(2_100_000L, 2_400_000L);
    }

    private static long time(Play play, int thread, Verb verb) {
        return play.done.stream().filter(done -> done.thread() == thread && done.act().verb() == verb).findFirst()
                .orElseThrow().nanos();
    }

    /** A device works for a thread that is alone: only the clock moves. If another could run meanwhile, that is another step. */
    @Test
    void workIsAStepOnlyIfOthersCanRun() {
        List<Act> work = Collections.nCopies(10, new Act(Verb.WORK, 20));
        Play alone = Play.of(1).with(work).run();
        assertThat(alone.steps()).isEqualTo(1);
        assertThat(alone.clock.now()).isGreaterThanOrEqualTo(200_000);
        assertThat(Play.of(1).with(work).with(work).run().steps()).isGreaterThan(10);
    }
}

package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ConcurrentLinkedDeque} is not linearizable on a real JVM (JDK-8256833), so its polls are not atomic in a simulation either. */
@Tag("slow")
class DequeTest {
    private static long failures(SimBody body) {
        return LongStream.range(0, 600).mapToObj(seed -> PlanText.parse("format 5\nseed " + seed))
                .filter(plan -> !Worlds.run(RunOptions.of(plan), body).passed()).count();
    }

    /** If the old element is still first after the new one was added behind it, the poll must take the new one. */
    private static void pollTheLast(Deque<String> deque, Supplier<String> pollLast) throws Exception {
        deque.add("old");
        var poll = new FutureTask<>(pollLast::get);
        Thread.ofPlatform().start(poll);
        deque.addLast("new");
        assertThat(List.of(deque.getFirst(), poll.get())).contains("new");
    }

    @Test
    void theAnomalyIsFoundThroughTheClassAndThroughItsInterface() {
        assertThat(failures(_ -> {
            var deque = new ConcurrentLinkedDeque<String>();
            pollTheLast(deque, () -> deque.removeLast());
        })).isPositive();
        SimBody throughInterface = _ -> {
            Deque<String> deque = new ConcurrentLinkedDeque<>();
            pollTheLast(deque, deque::pollLast);
        };
        assertThat(failures(throughInterface)).isPositive();
    }

    @Test
    void aDequeWithALockHasNoAnomaly() {
        assertThat(failures(_ -> {
            var deque = new LinkedBlockingDeque<String>();
            pollTheLast(deque, deque::pollLast);
        })).isZero();
    }

    @Test
    void eachElementIsStillTakenOnceAsOnARealJvm() throws Exception {
        takeFromBothEnds();
        assertThat(failures(_ -> takeFromBothEnds())).isZero();
    }

    private static void takeFromBothEnds() throws Exception {
        var deque = new ConcurrentLinkedDeque<>(List.of(1, 2, 3, 4));
        var other = new FutureTask<>(() -> deque.pollFirst() + deque.pollLast());
        Thread.ofPlatform().start(other);
        assertThat(deque.pollLast() + deque.pollFirst() + other.get()).isEqualTo(10);
    }
}

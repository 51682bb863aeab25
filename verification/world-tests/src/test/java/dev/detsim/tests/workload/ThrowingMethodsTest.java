package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.workload.ObjectWorkload;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An operation of an {@link ObjectWorkload} that can only throw fails its seed. One that throws only in the states of that seed does not. */
class ThrowingMethodsTest {
    private static ObjectWorkload<Deque<Integer>> deque() {
        return new ObjectWorkload<Deque<Integer>>(new LinkedBlockingDeque<>(), ArrayDeque::new).operation("pop",
                deque -> deque.pop());
    }

    /** Asserts that all seeds pass, although the operation has thrown in each call of some seed. */
    private static void assertForgiven(String operation, SimBody body) {
        List<RunResult> runs = LongStream.range(0, 5).mapToObj(seed -> Simulator.seed(seed).run(body)).toList();

        assertThat(runs).map(run -> run.counters().keySet())
                .anyMatch(names -> !names.contains("workload returns: " + operation)
                        && names.stream().anyMatch(name -> name.startsWith("workload throws: " + operation)));
    }

    @Test
    void anOperationThatThrowsInEveryStateFails() {
        var run = Simulator.seed(0).result(sim -> deque().operation("size", deque -> deque.size()).run(sim));

        assertThat(run.failure()).get().extracting(Throwable::getMessage).asString()
                .startsWith("nothing checked: every call of the operation [pop] throws")
                .contains("add the operations that it needs", "java.util.NoSuchElementException");
    }

    @Test
    void aTinyWorkloadMayOnlyPopFromAnEmptyDeque() {
        assertForgiven("pop",
                sim -> deque().action("add", (deque, element) -> deque.add(element)).clients(1).operations(1).run(sim));
    }

    @Test
    void anOperationMayNeedALongPreparation() {
        assertForgiven("twelfth",
                sim -> new ObjectWorkload<List<Integer>>(new CopyOnWriteArrayList<>(), CopyOnWriteArrayList::new)
                        .action("add", list -> list.add(1)).action("clear", list -> list.clear())
                        .operation("twelfth", list -> list.get(11)).run(sim));
    }

    @Test
    void anOperationMayNeedTheArgumentsOfAnEarlierCall() {
        assertForgiven("require",
                sim -> new ObjectWorkload<Map<List<Integer>, Integer>>(new ConcurrentHashMap<>(), HashMap::new)
                        .operation("put", (map, x, y) -> map.put(List.of(x, y), 1))
                        .operation("require", (map, x, y) -> Optional.ofNullable(map.get(List.of(x, y))).orElseThrow())
                        .arguments(1_000_000).run(sim));
    }
}

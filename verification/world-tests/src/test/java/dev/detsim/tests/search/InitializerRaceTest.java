package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.Simulator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Class initializers that need each other deadlock if two threads begin with different classes (JLS 12.4.2). */
class InitializerRaceTest {
    private static List<Throwable> failures(Runnable one, Runnable other) {
        return LongStream.range(0, 200).mapToObj(seed -> Simulator.seed(seed).result(_ -> {
            var thread = Thread.ofPlatform().start(one);
            other.run();
            thread.join();
        })).flatMap(run -> run.failure().stream()).toList();
    }

    @Test
    void aSuperclassThatCreatesItsSubclassDeadlocks() {
        assertThat(failures(() -> Initializers.Shape.EMPTY.touch(), () -> new Initializers.Circle().touch()))
                .isNotEmpty()
                .allMatch(DeadlockError.class::isInstance);
    }

    @Test
    void twoClassesThatReadEachOtherDeadlock() {
        assertThat(failures(() -> Initializers.Left.OWN.touch(), () -> Initializers.Right.OWN.touch())).isNotEmpty()
                .allMatch(DeadlockError.class::isInstance);
    }

    @Test
    void threadsThatBeginWithTheSameClassDoNot() {
        assertThat(failures(() -> Initializers.Shape.EMPTY.touch(), () -> Initializers.Shape.EMPTY.touch())).isEmpty();
    }
}

package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.samples.raft.core.Limits;
import dev.detsim.samples.raft.core.Timing;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Cheap seeds must not put a case out of reach. */
class ShapeTest {
    private final List<Shape> shapes = LongStream.range(0, 1000).mapToObj(Shape::of).toList();

    @Test
    void aSeedAlwaysHasTheSameShape() {
        assertThat(Shape.of(7)).isEqualTo(shapes.get(7)).isNotEqualTo(shapes.get(8));
    }

    @Test
    void everySeedAllowsEveryFaultKind() {
        assertThat(shapes).allMatch(shape -> shape.faults().kinds()
                .equals(Faults.swarm().with(FaultKind.DISK_ERROR).kinds()));
    }

    @Test
    void fiveBusyServersAlsoRunWithTheDefaultsAndWithLongOutages() {
        var busy = shapes.stream().filter(shape -> shape.servers() == 5 && shape.operations() >= 100).toList();

        assertThat(busy).anyMatch(shape -> shape.limits().equals(Limits.DEFAULT))
                .anyMatch(shape -> shape.timing().equals(Timing.DEFAULT))
                .anyMatch(shape -> shape.faults().longOutages() == Faults.LongOutages.ALWAYS);
    }
}

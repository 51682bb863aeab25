package dev.detsim.tests.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Loops that wait without blocking end, as on a plain JVM. */
class WaitingLoopTest {
    static Stream<WaitingLoop> all() {
        return WaitingLoop.ALL.stream();
    }

    @ParameterizedTest
    @MethodSource("all")
    void ends(WaitingLoop loop) {
        assertThat(new Hunt(loop.name(), _ -> loop.program().run()).failing(1)).isEmpty();
    }
}

package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ObjectWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import dev.detsim.workload.Workload;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A workload that could never finish fails before it starts. */
class SizeTest {
    private static final int HUGE = Integer.MAX_VALUE;

    private static String failureOf(Supplier<Workload<?, ?, ?>> workload) {
        return Simulator.seed(0).result(sim -> workload.get().run(sim)).failure().orElseThrow().toString();
    }

    @Test
    void tooManyOperationsAreAnError() {
        assertThat(failureOf(() -> new UniqueIdWorkload(_ -> () -> 1).operations(HUGE))).contains(
                "[3] clients with [2147483647] operations each: expected at most 10000000 in total. Lower Workload.operations");
        assertThat(failureOf(() -> new UniqueIdWorkload(_ -> () -> 1).clients(HUGE))).contains("[2147483647] clients");
        assertThat(failureOf(() -> new ObjectWorkload<>("", String::new).operation("length", String::length)
                .clients(1 << 16).operations(1 << 16))).contains("[65536] operations");
        assertThat(failureOf(() -> new KeyValueWorkload(_ -> {
            throw new AssertionError("a client has connected");
        }).keys(HUGE))).contains("[2147483647] final reads");
    }
}

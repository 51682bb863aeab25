package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.StuckError;
import dev.detsim.api.Detsim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.runner.SeedSweep;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hooks for modules that drive real software. */
class IntegrationTest {
    private final List<String> closed = Collections.synchronizedList(new ArrayList<>());

    private Optional<Throwable> failureAfterTwoResources(SimBody rest) {
        return Simulator.seed(0).watchdog(Duration.ofMillis(300)).result(sim -> {
            sim.onEnd(() -> closed.add("first" + Detsim.where()));
            sim.onEnd(() -> closed.add("second"));
            rest.run(sim);
        }).failure();
    }

    @Test
    void resourcesAreClosedInReverseOrderOutsideTheWorld() {
        assertThat(failureAfterTwoResources(_ -> assertThat(closed).isEmpty())).isEmpty();
        assertThat(closed).containsExactly("second", "first");
    }

    @Test
    void resourcesAreClosedAfterAViolatedInvariantADeadlockAndAStuckThread() {
        assertThat(failureAfterTwoResources(sim -> sim.always("never", () -> false))).isPresent();
        assertThat(failureAfterTwoResources(_ -> new CountDownLatch(1).await())).isPresent();
        assertThat(failureAfterTwoResources(_ -> {
            for (long i = 1; i != 0; i += 2) {
                // An odd number never becomes 0.
            }
        })).get().isInstanceOf(StuckError.class);
        assertThat(closed).hasSize(6);
    }

    @Test
    void anErrorInClosingFailsAPassingRunAndHidesNoOtherFailure() {
        var inClosing = new IOException("cannot close");
        var inTest = new AssertionError("wrong");
        AutoCloseable broken = () -> {
            throw inClosing;
        };

        assertThat(failureAfterTwoResources(sim -> sim.onEnd(broken))).contains(inClosing);
        assertThat(failureAfterTwoResources(sim -> {
            sim.onEnd(broken);
            throw inTest;
        })).contains(inTest);
        assertThat(inTest).hasSuppressedException(inClosing);
        assertThat(closed).hasSize(4);
    }

    @Test
    void callsAndEventsDoNotChangeTheRunAndAreNoEscapes() {
        var plain = Simulator.seed(0).run(_ -> Thread.sleep(1));
        var integrated = Simulator.seed(0).run(sim -> {
            WorldAccess.of(sim).emit("query", "select " + WorldAccess.of(sim).call(System::nanoTime));
            Thread.sleep(1);
        });

        assertThat(integrated.hash()).isEqualTo(plain.hash());
        assertThat(integrated.counters()).isEqualTo(plain.counters());
    }

    @Tag("slow")
    @Test
    void theReportShowsTheLastHighlightAndTheLastEvents() {
        assertThatThrownBy(() -> SeedSweep.seeds(1).delays(Delays.NONE).run(sim -> {
            WorldAccess.of(sim).highlight("overlap", "an earlier suspect");
            for (int i = 0; i < 20; i++) {
                WorldAccess.of(sim).emit("query", "between " + i); // The causal chain also has what directly precedes a highlight.
            }
            WorldAccess.of(sim).highlight("overlap", "the suspect:\n  one\n  two\n  three\n  four");
            for (int i = 0; i < 100; i++) {
                WorldAccess.of(sim).emit("query", "query " + i);
            }
            throw new AssertionError("wrong");
        })).asString().containsSubsequence("the suspect:", "four", "query 99").doesNotContain("an earlier suspect",
                "query 50");
    }
}

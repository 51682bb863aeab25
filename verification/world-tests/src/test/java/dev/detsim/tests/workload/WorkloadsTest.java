package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.check.Delivery;
import dev.detsim.check.Isolation;
import dev.detsim.check.Ordering;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.workload.ListAppendWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.Workload;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each workload passes a correct system under faults, and names the anomaly of a broken one. */
@Tag("slow")
class WorkloadsTest {
    private static final int SEEDS = 8;

    record Case(String name, String anomaly, BiFunction<Server, Boolean, Workload<?, ?, ?>> system) {
        RunResult run(long seed, boolean hasBug) {
            return Simulator.seed(seed).result(sim -> system.apply(Server.faulty(sim), hasBug).run(sim));
        }

        /** Only a traced run minimizes its history. */
        RunResult runForReport(long seed) {
            var traced = new RecordingPlan(Long.MAX_VALUE, Optional.empty(), Watch.NONE.tracing(List.of()));
            return Worlds.run(RunOptions.of(seed).recorded(traced),
                    sim -> system.apply(Server.faulty(sim), true).run(sim));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(new Case("set", "lost", Systems::set),
                new Case("at least once", "lost",
                        (server, hasBug) -> QueueWorkload.queue(Delivery.AT_LEAST_ONCE, Ordering.TOTAL,
                                Systems.queue(server, hasBug))),
                new Case("at most once", "duplicate",
                        (server, hasBug) -> QueueWorkload.queue(Delivery.AT_MOST_ONCE, Ordering.TOTAL,
                                Systems.queue(server, !hasBug))),
                new Case("log", "lost", Systems::log),
                new Case("bank", "negative balance", Systems::bank),
                new Case("counter", "too high", Systems::counter),
                new Case("unique IDs", "duplicate", Systems::ids),
                new Case("lock", "two holders", Systems::lock),
                new Case("key-value", "not linearizable", Systems::keyValue),
                new Case("register", "not linearizable", (server, hasBug) -> Systems.keyValue(server, hasBug).keys(1)),
                new Case("list-append", "G2-item",
                        (server, hasBug) -> new ListAppendWorkload(Isolation.STRICT_SERIALIZABLE,
                                Systems.database(server, hasBug))
                                .neverHappened(ConcurrentModificationException.class::isInstance)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aCorrectSystemPassesUnderFaults(Case each) {
        var runs = LongStream.range(0, SEEDS).mapToObj(seed -> each.run(seed, false)).toList();

        assertThat(runs.stream().flatMap(run -> run.failure().stream())).isEmpty();
        assertThat(runs).allMatch(run -> run.counters().getOrDefault("operations", 0L) >= 30)
                .anyMatch(run -> run.counters().getOrDefault("unsuccessful operations", 0L) > 0);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aBrokenSystemFailsWithItsAnomaly(Case each) {
        var failure = LongStream.range(0, 5 * SEEDS).mapToObj(seed -> each.run(seed, true))
                .filter(run -> !run.passed()).findFirst().flatMap(run -> each.runForReport(run.seed()).failure());

        assertThat(failure).get().extracting(Throwable::getMessage).asString().startsWith(each.anomaly + ": ")
                .contains("client")
                .satisfies(text -> assertThat(text.lines()).hasSizeBetween(2, 8));

    }
}

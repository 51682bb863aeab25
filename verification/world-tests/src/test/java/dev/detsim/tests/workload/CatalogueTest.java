package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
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
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each workload against each {@link Behavior}. Odd seeds also kill and pause the server. The long form is {@code -Dcatalogue.seeds=20}. */
@Tag("slow")
class CatalogueTest {
    private static final int PASSING_SEEDS = Integer.getInteger("catalogue.seeds", 1);
    private static final int MOST_SEEDS_TO_FAIL = 20;
    /** {@code F} violates the guarantee or does nothing, and must fail. {@code .} is legal, and must pass. */
    private static final String VERDICTS =
            """
                    behavior          set counter kv bank ids lock q<=1 q>=1 q=1 log<=1 log>=1 log=1 RU RC SI SER strongSI strict
                    CORRECT           .   .       .  .    .   .    .    .    .   .      .      .     .  .  .  .   .        .
                    LOSES_REPLIES     .   .       .  .    .   .    .    .    .   .      .      .     .  .  .  .   .        .
                    APPLIES_LATE      .   .       .  .    .   .    .    .    .   .      .      .     .  .  .  .   .        .
                    RECOVERS_SLOWLY   .   .       .  .    .   .    .    .    .   .      .      .     .  .  .  .   .        .
                    SLOW              .   .       .  .    .   .    .    .    .   .      .      .     .  .  .  .   .        .
                    LAGS              .   F       F  .    F   F    .    .    .   .      .      .     .  .  .  .   F        F
                    ONE_REPLICA_LAGS  .   F       F  .    F   F    .    .    .   .      .      .     .  .  .  .   F        F
                    DROPS             F   F       F  .    F   F    .    F    F   .      F      F     F  F  F  F   F        F
                    DUPLICATES        F   F       F  F    F   F    F    .    F   F      .      F     F  F  F  F   F        F
                    REORDERS          .   .       F  .    F   F    .    F    F   .      F      F     F  F  F  F   F        F
                    TEARS             F   F       F  F    F   F    F    F    F   F      F      F     F  F  F  F   F        F
                    TEARS_AND_THROWS  .   .       .  F    .   .    .    .    .   .      .      .     .  F  F  F   F        F
                    ROLLS_BACK        F   F       F  F    .   .    .    .    .   .      F      F     .  F  F  F   F        F
                    DENIES_WRITES     F   F       F  .    .   .    F    F    F   F      F      F     .  F  F  F   F        F
                    GOES_STALE        F   F       F  F    F   F    F    F    F   F      F      F     F  F  F  F   F        F
                    STAYS_READ_ONLY   F   F       F  F    F   F    F    F    F   F      F      F     F  F  F  F   F        F
                    HANGS             F   F       F  F    F   F    F    F    F   F      F      F     F  F  F  F   F        F
                    DOES_NOTHING      F   F       F  F    F   F    F    F    F   F      F      F     F  F  F  F   F        F
                    ONE_CLIENT_EMPTY  F   F       F  F    F   F    .    .    .   F      F      F     F  F  F  F   F        F
                    ONE_REPLICA_EMPTY F   F       F  .    F   F    .    .    .   .      .      .     F  F  F  F   F        F
                    FAILS_ASSERTION   F   F       F  F    F   F    F    F    F   F      F      F     F  F  F  F   F        F
                    """;

    record Cell(Behavior behavior, String system, String verdict) {
        RunResult run(long seed) {
            return Simulator.seed(seed).result(body(seed));
        }

        /** Only a traced run minimizes its history. */
        RunResult runForReport(long seed) {
            var traced = new RecordingPlan(Long.MAX_VALUE, Optional.empty(), Watch.NONE.tracing(List.of()));
            return Worlds.run(RunOptions.of(seed).recorded(traced), body(seed));
        }

        private SimBody body(long seed) {
            return sim -> workload(system,
                    new Store(sim, seed % 2 == 1 ? Server.faulty(sim) : new Server(sim), behavior))
                    .neverHappened(ConcurrentModificationException.class::isInstance).operations(30).run(sim);
        }
    }

    private static Workload<?, ?, ?> workload(String system, Store store) {
        var queue = StoreSystems.messages(store, false);
        var log = StoreSystems.messages(store, true);
        var database = StoreSystems.database(store);
        return switch (system) {
            case "set" -> StoreSystems.set(store);
            case "counter" -> StoreSystems.counter(store);
            case "kv" -> StoreSystems.keyValue(store);
            case "bank" -> StoreSystems.bank(store);
            case "ids" -> StoreSystems.ids(store);
            case "lock" -> StoreSystems.lock(store);
            case "q<=1" -> QueueWorkload.queue(Delivery.AT_MOST_ONCE, Ordering.NONE, queue);
            case "q>=1" -> QueueWorkload.queue(Delivery.AT_LEAST_ONCE, Ordering.PER_SENDER, queue);
            case "q=1" -> QueueWorkload.queue(Delivery.EXACTLY_ONCE, Ordering.TOTAL, queue);
            case "log<=1" -> QueueWorkload.log(Delivery.AT_MOST_ONCE, Ordering.NONE, log);
            case "log>=1" -> QueueWorkload.log(Delivery.AT_LEAST_ONCE, Ordering.PER_SENDER, log);
            case "log=1" -> QueueWorkload.log(Delivery.EXACTLY_ONCE, Ordering.TOTAL, log);
            case "RU" -> new ListAppendWorkload(Isolation.READ_UNCOMMITTED, database);
            case "RC" -> new ListAppendWorkload(Isolation.READ_COMMITTED, database);
            case "SI" -> new ListAppendWorkload(Isolation.SNAPSHOT_ISOLATION, database);
            case "SER" -> new ListAppendWorkload(Isolation.SERIALIZABLE, database);
            case "strongSI" -> new ListAppendWorkload(Isolation.STRONG_SNAPSHOT_ISOLATION, database);
            case "strict" -> new ListAppendWorkload(Isolation.STRICT_SERIALIZABLE, database);
            default -> throw new IllegalArgumentException(system);
        };
    }

    private static Stream<Cell> cells(String verdict) {
        var rows = VERDICTS.lines().map(line -> line.split(" +", -1)).toList();
        return rows.stream().skip(1).flatMap(row -> IntStream.range(1, row.length)
                .mapToObj(column -> new Cell(Behavior.valueOf(row[0]), rows.getFirst()[column], row[column])))
                .filter(cell -> cell.verdict.equals(verdict));
    }

    static Stream<Cell> legal() {
        return cells(".");
    }

    static Stream<Cell> broken() {
        return cells("F");
    }

    @ParameterizedTest
    @MethodSource("legal")
    void aLegalSystemPasses(Cell cell) {
        var runs = LongStream.rangeClosed(1, PASSING_SEEDS).mapToObj(cell::run).toList();

        runs.forEach(run -> assertThat(run.failure()).as("seed " + run.seed()).isEmpty());
        if (cell.behavior == Behavior.CORRECT) {
            assertThat(runs).allMatch(run -> run.counters().getOrDefault("operations", 0L) >= 30);
        } else if (cell.behavior == Behavior.LOSES_REPLIES) {
            assertThat(runs).anyMatch(run -> run.counters().getOrDefault("unsuccessful operations", 0L) > 0);
        }
    }

    @ParameterizedTest
    @MethodSource("broken")
    void aBrokenSystemFails(Cell cell) {
        var failure = LongStream.range(0, MOST_SEEDS_TO_FAIL).mapToObj(cell::run).flatMap(run -> run.failure().stream())
                .findFirst();

        assertThat(failure).get().asString().containsPattern(switch (cell.behavior) {
            case STAYS_READ_ONLY, HANGS -> "too few operations succeeded";
            case FAILS_ASSERTION -> "own check";
            default -> "(?s)^java.lang.AssertionError: [\\w -]+: .*(client|reader)\\d";
        });
    }

    @ParameterizedTest
    @CsvSource({"DROPS, set, lost", "DROPS, q>=1, lost", "DUPLICATES, q<=1, duplicate", "DROPS, log=1, lost",
        "DUPLICATES, bank, negative balance", "DUPLICATES, counter, too high", "LAGS, ids, duplicate",
        "LAGS, lock, two holders", "LAGS, kv, not linearizable", "LAGS, strict, G-single-realtime"})
    void aShortReportNamesTheAnomaly(Behavior behavior, String system, String anomaly) {
        var cell = new Cell(behavior, system, "F");
        var failure = LongStream.range(0, MOST_SEEDS_TO_FAIL).mapToObj(cell::run).filter(run -> !run.passed())
                .findFirst().flatMap(run -> cell.runForReport(run.seed()).failure());

        assertThat(failure).get().extracting(Throwable::getMessage).asString().startsWith(anomaly + ": ")
                .contains("client").satisfies(text -> assertThat(text.lines()).hasSizeBetween(2, 8));
    }
}

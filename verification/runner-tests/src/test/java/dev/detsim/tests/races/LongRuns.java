package dev.detsim.tests.races;

import static dev.detsim.tests.races.Runs.both;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The advisory detector samples the frequent lines of a long run. These programs have their races only in such lines, and only late. */
class LongRuns {
    /** An object that is not thread-safe, with one line that all its uses reach. */
    enum Subject {
        FIELD(Counter::new, Counter.class.getName() + ".sum", 600_000),
        MAP(Table::new, HashMap.class.getName(), 30_000);

        @SuppressWarnings("ImmutableEnumChecker") // It has no state.
        private final Supplier<IntConsumer> factory;
        private final String memory;
        /** The number of uses by each of two threads after which the detector samples. */
        private final int uses;

        Subject(Supplier<IntConsumer> factory, String memory, int uses) {
            this.factory = factory;
            this.memory = memory;
            this.uses = uses;
        }

        void useAlone() {
            var own = factory.get();
            for (int i = 0; i < uses; i++) {
                own.accept(i);
            }
        }

        /** Uses an object of its own, except for the last calls. No line differs between the two. */
        void shareLate(IntConsumer shared, int last) {
            var own = factory.get();
            for (int i = 0; i < uses + last; i++) {
                (i < uses ? own : shared).accept(i);
            }
        }
    }

    private static final class Counter implements IntConsumer {
        @SuppressWarnings("UnusedVariable") // Only the accesses matter.
        private int sum;

        @Override
        public void accept(int value) {
            sum += value;
        }
    }

    private static final class Table implements IntConsumer {
        private final Map<Boolean, Boolean> map = new HashMap<>();

        @Override
        public void accept(int value) {
            map.put(true, value > 0);
        }
    }

    private static long skipped(RunResult run) {
        return run.counters().getOrDefault(CounterNames.DETECTOR_VISITS, 0L)
                - run.counters().getOrDefault(CounterNames.DETECTOR_RECORDS, 0L);
    }

    private static List<Race> sampled(SimBody body) {
        var run = Runs.run(0, body);
        assertThat(skipped(run)).isPositive();
        return run.races();
    }

    @ParameterizedTest
    @EnumSource
    void aLateCallFromANewPlaceIsRecorded(Subject subject) {
        assertThat(sampled(_ -> {
            var shared = subject.factory.get();
            Runnable work = () -> {
                subject.useAlone();
                shared.accept(1);
            };
            both(work, work);
        })).extracting(Race::memory).containsOnly(subject.memory);
    }

    @ParameterizedTest
    @EnumSource
    void lateThreadsAreRecordedInOldLines(Subject subject) {
        assertThat(sampled(_ -> {
            var shared = subject.factory.get();
            for (int round = 0; round <= 200; round++) {
                var first = round < 200 ? subject.factory.get() : shared;
                both(use(first), use(shared));
                if (round == 199) {
                    both(subject::useAlone, subject::useAlone);
                }
            }
        })).extracting(Race::memory).containsOnly(subject.memory);
    }

    private static Runnable use(IntConsumer object) {
        return () -> object.accept(1);
    }

    @ParameterizedTest
    @EnumSource
    void aLateRaceThatLastsNeedsNoNewLine(Subject subject) {
        assertThat(sampled(_ -> {
            var shared = subject.factory.get();
            Runnable work = () -> subject.shareLate(shared, 40_000);
            both(work, work);
        })).extracting(Race::memory).containsOnly(subject.memory);
    }

    @ParameterizedTest
    @EnumSource
    void aRunThatARaceCanFailRecordsEverything(Subject subject) {
        var run = Worlds.run(RunOptions.of(0).racing(new RaceRules(RaceRules.Mode.FAIL, List.of())), _ -> {
            var shared = subject.factory.get();
            Runnable work = () -> subject.shareLate(shared, 1);
            both(work, work);
        });
        assertThat(run.races()).extracting(Race::memory).containsOnly(subject.memory);
        assertThat(skipped(run)).isZero();
    }

    @Test
    void aShortRunRecordsEverything() {
        var run = Runs.run(0, _ -> {
            var counter = new Counter();
            Runnable work = () -> {
                for (int i = 0; i < 40_000; i++) {
                    counter.accept(i);
                }
            };
            both(work, work);
        });
        assertThat(run.races()).isNotEmpty();
        assertThat(skipped(run)).isZero();
    }

    /** The order of locks, submissions and futures counts even while the accesses around them are skipped. */
    @Test
    void aCorrectProgramHasNoRaceAndTheSameSampleEachTime() {
        SimBody body = _ -> {
            both(Subject.MAP::useAlone, Subject.MAP::useAlone);
            var shared = new Table();
            try (var pool = Executors.newFixedThreadPool(3)) {
                for (int round = 0; round < 1_000; round++) {
                    @SuppressWarnings("ModifiedButNotUsed") // Only the accesses matter.
                    var handed = new ArrayList<Integer>(List.of(round));
                    var done = pool.submit(() -> {
                        for (int i = 0; i < 50; i++) {
                            synchronized (shared) {
                                shared.accept(i);
                            }
                        }
                        handed.add(0);
                    });
                    synchronized (shared) {
                        shared.accept(round);
                    }
                    done.get();
                    handed.clear();
                }
            }
        };
        var first = Runs.run(0, body);
        assertThat(first.races()).isEmpty();
        assertThat(skipped(first)).isPositive().isEqualTo(skipped(Runs.run(0, body)));
    }
}

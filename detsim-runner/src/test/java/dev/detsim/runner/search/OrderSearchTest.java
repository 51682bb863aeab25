package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The search on model suites, in which each test changes a set of flags or requires one. */
class OrderSearchTest {
    private static final List<String> NAMES = Stream.of("A", "B", "C")
            .flatMap(type -> IntStream.range(0, 7).mapToObj(method -> type + "#m" + method)).toList();

    /** A suite without threads. The model gets a test and the flags of its simulation, and returns whether the test passes. */
    private record Suite(BiPredicate<String, Set<String>> model, boolean areClassesIsolated,
            List<String> leaking) implements TestRuns {
        Suite(BiPredicate<String, Set<String>> model, boolean areClassesIsolated) {
            this(model, areClassesIsolated, List.of());
        }

        @Override
        public SequencedMap<String, Boolean> undisturbed(List<String> names, int seed) {
            var flags = new HashSet<String>();
            var results = new LinkedHashMap<String, Boolean>();
            names.forEach(test -> results.put(test, model.test(test, flags)));
            return results;
        }

        @Override
        public SequencedMap<String, Boolean> disturbed(List<String> names, int seed) {
            return undisturbed(names, seed);
        }

        @Override
        public List<String> leavingBusyThreads(List<String> names) {
            return leaking;
        }
    }

    private static Map<Dependence, List<String>> search(BiPredicate<String, Set<String>> model) {
        return new OrderSearch(NAMES, new Suite(model, false), _ -> {
        }, () -> false).search(Duration.ofMinutes(1), () -> 0);
    }

    static Stream<Arguments> pairs() {
        return NAMES.stream().limit(7).flatMap(first -> NAMES.stream().limit(14).filter(second -> !second.equals(first))
                .map(second -> Arguments.of(first, second)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void findsAPolluterThatEachOtherTestOfItsClassCleansUpAfter(String polluter, String victim) {
        var found = search((test, flags) -> {
            boolean passes = !test.equals(victim) || flags.isEmpty();
            if (test.startsWith("A")) {
                flags.clear();
            }
            if (test.equals(polluter)) {
                flags.add("polluted");
            }
            return passes;
        });
        assertThat(found).containsExactly(
                Map.entry(new Dependence(List.of(polluter), "it passes alone, but fails after " + polluter, true),
                        List.of(victim)));
    }

    @Test
    void findsATestThatNeedsAnyOther() {
        var found = search((test, flags) -> {
            flags.add(test);
            return !test.equals("B#m3") || flags.size() > 1;
        });
        assertThat(found.values()).containsExactly(List.of("B#m3"));
        assertThat(found.keySet())
                .allMatch(dependence -> dependence.explanation().startsWith("it fails alone, but passes after"));
    }

    @Test
    void classesWithTheirOwnJvmsDoNotPolluteEachOther() {
        var suite =
                new Suite((test, flags) -> flags.add(test) && !(test.endsWith("#m3") && flags.contains("A#m0")), true);
        var found = new OrderSearch(NAMES, suite, _ -> {
        }, () -> false).search(Duration.ofMinutes(1), () -> 0);
        assertThat(found.values()).containsExactly(List.of("A#m3"));
    }

    @Test
    void saysHowManyFailedTestsWereNotExamined() {
        var minutes = new AtomicLong();
        var lines = new ArrayList<String>();
        new OrderSearch(NAMES, new Suite((test, _) -> !test.startsWith("B"), false), lines::add, () -> false)
                .search(Duration.ZERO, () -> Duration.ofMinutes(minutes.incrementAndGet()).toNanos());
        assertThat(lines)
                .anyMatch(line -> line.startsWith("warning: the time ran out before 7 failed tests could be examined"));
    }

    @Test
    void isIncompleteIfTheTimeEndsTheExamination() {
        var minutes = new AtomicLong();
        var isExamining = new AtomicBoolean();
        var search = new OrderSearch(NAMES, new Suite((test, _) -> !test.startsWith("B"), false),
                line -> isExamining.compareAndSet(false, line.contains("examining")), () -> false);
        search.search(Duration.ofMinutes(1),
                () -> Duration.ofMinutes(isExamining.get() ? minutes.incrementAndGet() : 0).toNanos());
        assertThat(search.isComplete()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"examining, false", "stay at work, false", "no such line, true"})
    void isIncompleteIfTheTimeSkipsOrCutsTheLeakSearch(String lastLine, boolean isComplete) {
        var isOver = new AtomicBoolean();
        var search = new OrderSearch(NAMES, new Suite((_, _) -> true, false, List.of("A#m0")),
                line -> isOver.compareAndSet(false, line.contains(lastLine)), () -> false);
        search.search(Duration.ofMinutes(1), () -> Duration.ofMinutes(isOver.get() ? 2 : 0).toNanos());
        assertThat(search.isComplete()).isEqualTo(isComplete);
    }

    @Test
    void stopsWhenTheTestRunIsCanceled() {
        var lines = new ArrayList<String>();
        var search = new OrderSearch(NAMES, new Suite((_, _) -> true, false), lines::add, () -> true);
        search.search(Duration.ofMinutes(1), () -> 0);
        assertThat(search.isComplete()).isFalse();
        assertThat(lines).anyMatch(line -> line.startsWith("tried 2 orders"));
    }

    @Test
    void ignoresATestThatAlwaysFails() {
        assertThat(search((test, _) -> !test.equals("B#m3"))).isEmpty();
    }
}

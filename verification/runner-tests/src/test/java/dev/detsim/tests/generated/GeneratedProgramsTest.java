package dev.detsim.tests.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.generated.model.Freedom;
import dev.detsim.tests.generated.model.Generator;
import dev.detsim.tests.generated.model.Interpreter;
import dev.detsim.tests.generated.model.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares seeds and the schedule search with an interpreter. {@code -Dgenerated.programs} sets the number of programs,
 * {@code -Dgenerated.first} the first one, and {@code -Dgenerated.step} the distance to the next.
 *
 * <p>No run may reach an impossible outcome, and a search that completes a bound must reach every outcome within it,
 * except those that its output excuses. The interpreter assumes sequential consistency, so stale reads are not covered.
 */
@Tag("slow")
class GeneratedProgramsTest {
    private static final Pattern COMPLETED_BOUND =
            Pattern.compile("(?:all|the) [\\d,]+ schedules? with (?:no|at most (\\d+)) preemptions? pass");
    /** The words with which the output of a search names each gap. */
    private static final Map<Freedom, String> GAPS =
            Map.of(Freedom.TIMEOUT, "timers:", Freedom.SPURIOUS_WAKEUP, "spurious wakeups",
                    Freedom.MONITOR_ORDER, "for one monitor", Freedom.SPIN, "spin loop", Freedom.MONITOR_EXIT,
                    "leaves a monitor");

    private static final int QUICK_PROGRAMS = 15;
    /** The goal for the reach of seeds. Only the programs of the quick form meet it. */
    private static final double QUICK_SHARE = 0.99;
    /** The share that seeds reach in 300 programs (1,175 of 1,191 outcomes), less three outcomes for chance. */
    private static final double MEASURED_SHARE = 0.984;
    private final List<String> defects = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    private static List<Program> programs(int byDefault) {
        int first = Integer.getInteger("generated.first", 0);
        return IntStream.iterate(first, number -> number + Integer.getInteger("generated.step", 1))
                .limit(Integer.getInteger("generated.programs", byDefault)).mapToObj(Generator::program).toList();
    }

    @AfterEach
    void noProgramShowsADefect() {
        System.out.println(counts);
        assertThat(defects).isEmpty();
    }

    @Test
    void runsReachOnlyPossibleOutcomesAndASearchReachesAllThatItClaims(@TempDir Path directory) throws Exception {
        CompiledProgram.forEach(programs(150), directory, compiled -> {
            var search = compiled.search(Integer.getInteger("generated.schedules", 200));
            var reached = compiled.sweep(10);
            reached.addAll(search.outcomes());
            checkPossible(compiled.program(), reached);
            checkClaim(compiled.program(), search);
        });
    }

    private void checkClaim(Program program, CompiledProgram.Search search) {
        var claim = COMPLETED_BOUND.matcher(search.output());
        if (!claim.find()) {
            assertThat(search.output()).contains("no bound on preemptions was completed");
            count("searches without a claim");
            return;
        }
        boolean isComplete =
                search.output().contains("no schedule has more") || search.output().contains("can vary no more");
        int bound = isComplete ? Integer.MAX_VALUE : Integer.parseInt(Objects.requireNonNullElse(claim.group(1), "0"));
        count(isComplete ? "complete searches" : "searches to bound " + bound);
        // The gap at a monitor exit excuses only a higher number of preemptions, and never a missing outcome.
        var varied = GAPS.keySet().stream()
                .filter(gap -> !search.output().contains(GAPS.get(gap)) || (isComplete && gap == Freedom.MONITOR_EXIT))
                .collect(Collectors.toSet());
        var missed = Interpreter.outcomes(program, varied);
        missed.entrySet()
                .removeIf(outcome -> outcome.getValue() > bound || search.outcomes().contains(outcome.getKey()));
        report(program, "the search to bound " + bound + " misses", missed.entrySet());
    }

    @Test
    void aThousandSeedsReachTheOutcomesWithFewPreemptions(@TempDir Path directory) throws Exception {
        var programs = programs(QUICK_PROGRAMS);
        CompiledProgram.forEach(programs, directory, compiled -> {
            var reached = compiled.sweep(1000);
            checkPossible(compiled.program(), reached);
            var counted = new TreeSet<String>();
            var freedoms = EnumSet.of(Freedom.SPIN, Freedom.MONITOR_EXIT);
            for (var freedom : List.of(Freedom.NONE, Freedom.MONITOR_ORDER, Freedom.TIMEOUT, Freedom.SPURIOUS_WAKEUP)) {
                freedoms.add(freedom);
                Interpreter.outcomes(compiled.program(), freedoms).forEach((outcome, preemptions) -> {
                    if (preemptions <= 2 && counted.add(outcome)) {
                        count(freedom + (reached.contains(outcome) ? " reached" : " missed"));
                        if (!reached.contains(outcome)) {
                            System.out.println("no seed of " + compiled.program().name() + " reaches " + outcome
                                    + ", which needs " + freedom);
                        }
                    }
                });
            }
            Interpreter.outcomes(compiled.program(), freedoms).keySet().stream().filter(counted::add)
                    .forEach(outcome -> count(
                            "more preemptions" + (reached.contains(outcome) ? " reached" : " missed")));
        });
        int hits = counts.getOrDefault("NONE reached", 0);
        assertThat((double) hits / (hits + counts.getOrDefault("NONE missed", 0)))
                .as("the share of the outcomes that seeds reach")
                .isGreaterThan(programs.size() <= QUICK_PROGRAMS ? QUICK_SHARE : MEASURED_SHARE);
    }

    @Test
    void aKilledThreadReleasesItsLocks(@TempDir Path directory) throws Exception {
        CompiledProgram.forEach(programs(300).stream().filter(Program::hasLock).toList(), directory,
                compiled -> report(compiled.program(), "the lock stays held in the seeds",
                        IntStream.range(0, 30).filter(compiled::keepsLockAfterKill).boxed().toList()));
    }

    private void checkPossible(Program program, Set<String> reached) {
        var possible = Interpreter.outcomes(program, EnumSet.allOf(Freedom.class));
        report(program, "runs reach the impossible outcomes",
                reached.stream().filter(outcome -> !possible.containsKey(outcome)).toList());
    }

    private void report(Program program, String problem, Collection<?> cases) {
        if (!cases.isEmpty()) {
            defects.add("%s: %s %s".formatted(program.name(), problem, cases));
            System.out.println(defects.getLast() + "\n" + program.source());
        }
    }

    private void count(String name) {
        counts.merge(name, 1, Integer::sum);
    }
}

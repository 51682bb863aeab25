package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.DeltaDebugger;
import dev.detsim.runner.common.Figures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds tests whose result depends on the tests before them. It runs all tests in one simulation, in several orders, without preemptions or
 * delays. If a test both passes and fails, delta debugging finds the tests that decide.
 */
public final class OrderSearch {
    /** The least number of rounds. Small classes need few, but the order of the classes should still vary. */
    private static final int LEAST_ROUNDS = 10;
    /** The number of seeds that must agree on a finding. Otherwise the test is flaky for another reason. */
    private static final int CONFIRMATIONS = 3;

    private static final Duration LEAST_EXAMINATION = Duration.ofSeconds(45);

    private final List<String> names;
    private final TestRuns runs;
    private final Consumer<String> progress;
    private final BooleanSupplier isCanceled;
    private final Map<String, List<String>> failedAfter = new LinkedHashMap<>();
    private final Map<String, List<String>> passedAfter = new HashMap<>();
    private final Set<List<String>> tried = new HashSet<>();
    /** The results of delta debugging. One polluter often has many victims. */
    private final Set<List<String>> causes = new LinkedHashSet<>();
    private final Map<Dependence, List<String>> findings = new LinkedHashMap<>();
    private boolean isComplete = true;
    /** Whether a test has ended a simulation before the last test of its order. */
    private boolean wasSplit;

    /** Creates a search in the named tests. Those of a class must be adjacent. */
    public OrderSearch(List<String> names, TestRuns runs, Consumer<String> progress, BooleanSupplier isCanceled) {
        this.names = names;
        this.runs = runs;
        this.progress = progress;
        this.isCanceled = isCanceled;
    }

    /**
     * Returns the order-dependent tests by their dependence. The first two orders always run, and have each pair of tests in both orders.
     * If tests leave threads at work, a {@link LeakSearch} gets half of the time.
     *
     * @param time the real time for trying orders. Examining the failed tests may take half as long, or {@link #LEAST_EXAMINATION}
     */
    public Map<Dependence, List<String>> search(Duration time, LongSupplier clock) {
        var deadline = Deadline.after(time, clock);
        progress.accept("running " + Figures.count(names.size(), "test") + " in different orders");
        observe(names);
        if (wasSplit) {
            tried.clear(); // The runs now leave out the tests that cannot be simulated.
            observe(names);
        }
        observe(names.reversed());
        var unseen = names.stream().filter(test -> !passedAfter.containsKey(test) && !failedAfter.containsKey(test))
                .toList();
        if (!unseen.isEmpty()) {
            progress.accept("warning: " + Figures.count(unseen.size(), "test")
                    + " did not run in these orders, such as " + unseen.getFirst()
                    + ". To see why, run that test with -Ddetsim.after=" + names.getFirst());
        }
        var leaking = hasTime(!deadline.isOver()) ? runs.leavingBusyThreads(alwaysPassed()) : List.<String>of();
        double share = leaking.isEmpty() ? 1 : 0.5;
        furtherOrders().takeWhile(_ -> hasTime(deadline.usedShare() < share)).forEach(this::observe);
        progress.accept("tried " + Figures.count(tried.size(), "order") + "; examining the tests that failed");
        examineAll(Deadline.after(Collections.max(List.of(time.dividedBy(2), LEAST_EXAMINATION)), clock));
        if (!leaking.isEmpty() && hasTime(!deadline.isOver())) {
            progress.accept(
                    "running tests after the " + Figures.count(leaking.size(), "test") + " whose threads stay at work");
            new LeakSearch(runs, leaking).search(alwaysPassed(), () -> !hasTime(!deadline.isOver()), this::add);
        }
        progress.accept("found "
                + Figures.count(findings.values().stream().mapToInt(List::size).sum(), "order-dependent test"));
        return findings;
    }

    /** Returns whether the search had the time for all of its orders, for examining each failed test, and for the leak search. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Call this only if work remains, because the search counts as incomplete once it returns false. */
    private boolean hasTime(boolean isLeft) {
        boolean continues = isLeft && !isCanceled.getAsBoolean();
        isComplete &= continues;
        return continues;
    }

    /** Tests that have also passed come first, because the others are probably just broken. */
    private void examineAll(Deadline deadline) {
        var left = new ArrayDeque<>(failedAfter.keySet().stream()
                .sorted(Comparator.comparing(test -> !passedAfter.containsKey(test))).toList());
        while (!left.isEmpty() && hasTime(!deadline.isOver())) {
            String test = left.removeFirst();
            examine(test).ifPresent(dependence -> add(test, dependence));
        }
        if (!left.isEmpty() && !isCanceled.getAsBoolean()) {
            progress.accept("warning: the time ran out before " + Figures.count(left.size(), "failed test")
                    + " could be examined, such as "
                    + left.getFirst() + ". Raise detsim.hunt, or select fewer tests");
        }
    }

    private List<String> alwaysPassed() {
        return names.stream().filter(test -> passedAfter.containsKey(test) && !failedAfter.containsKey(test)).toList();
    }

    private void add(String test, Dependence dependence) {
        if (!findings.containsKey(dependence)) {
            progress.accept(test + ": " + dependence.explanation());
        }
        findings.computeIfAbsent(dependence, _ -> new ArrayList<>()).add(test);
    }

    /** A test between two others can reset the state, so these orders cover adjacent pairs. At the end, each test runs alone. */
    private Stream<List<String>> furtherOrders() {
        List<List<String>> classes = byClass(names);
        int rounds = classes.stream().mapToInt(List::size).reduce(LEAST_ROUNDS, Math::max);
        return Stream.concat(IntStream.range(0, rounds).boxed().flatMap(round -> orders(classes, round)),
                names.stream().map(List::of));
    }

    /** Returns two orders in which each class ends with the same test, once before and once after each other class. */
    private static Stream<List<String>> orders(List<List<String>> classes, int round) {
        var rows = new ArrayList<>(classes.stream().map(methods -> balancedRow(methods, round)).toList());
        Collections.shuffle(rows, new SplittableRandom(round));
        return Stream.of(rows.stream().flatMap(List::stream).toList(),
                rows.reversed().stream()
                        .flatMap(row -> Stream.concat(row.reversed().stream().skip(1), Stream.of(row.getLast())))
                        .toList());
    }

    /** Returns a row of a balanced Latin square. Over all rows, each method is first once, last once, and next to each other one. */
    private static List<String> balancedRow(List<String> methods, int row) {
        return IntStream.range(0, methods.size())
                .mapToObj(i -> methods.get(Math.floorMod(row + (i % 2 == 0 ? -i / 2 : i / 2 + 1), methods.size())))
                .toList();
    }

    private void observe(List<String> order) {
        if (tried.add(order)) {
            (runs.areClassesIsolated() ? byClass(order) : List.of(order)).forEach(this::observeInOneProcess);
        }
    }

    private static List<List<String>> byClass(List<String> tests) {
        return List.copyOf(tests.stream()
                .collect(Collectors.groupingBy(OrderSearch::classOf, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** A deadlock or a refused call ends a simulation, so the remaining tests get another one. */
    private void observeInOneProcess(List<String> order) {
        for (var left = order; !left.isEmpty();) {
            var results = runs.undisturbed(left, 0);
            var earlier = new ArrayList<String>();
            results.forEach((test, hasPassed) -> {
                (hasPassed ? passedAfter : failedAfter).computeIfAbsent(test, _ -> List.copyOf(earlier));
                earlier.add(test);
            });
            left = results.isEmpty() ? List.of() : left.stream().filter(test -> !results.containsKey(test)).toList();
            wasSplit |= !left.isEmpty();
        }
    }

    private Optional<Dependence> examine(String test) {
        if (always(List.of(), test, true)) {
            return deciding(requireNonNull(failedAfter.get(test)), test, false)
                    .map(polluters -> new Dependence(polluters,
                            "it passes alone, but fails after " + String.join(", ", polluters), true));
        }
        return Optional.ofNullable(passedAfter.get(test)).filter(_ -> always(List.of(), test, false))
                .flatMap(earlier -> deciding(earlier, test, true))
                .map(setters -> new Dependence(List.of(),
                        "it fails alone, but passes after " + String.join(", ", setters), true));
    }

    /** Returns a minimal part of the earlier tests after which a test always has this result. */
    private Optional<List<String>> deciding(List<String> earlier, String test, boolean passes) {
        var known =
                causes.stream().filter(cause -> earlier.containsAll(cause) && ends(cause, test, 0, passes)).findFirst();
        var cause = known.or(() -> Optional.of(earlier).filter(all -> !all.isEmpty() && ends(all, test, 0, passes)))
                .map(all -> all.size() == 1 ? all
                        : DeltaDebugger.minimize(all, () -> false, some -> ends(some, test, 0, passes)))
                .filter(some -> always(some, test, passes));
        cause.ifPresent(causes::add);
        return cause;
    }

    private boolean always(List<String> earlier, String test, boolean passes) {
        return IntStream.range(0, CONFIRMATIONS).allMatch(seed -> ends(earlier, test, seed, passes));
    }

    private boolean ends(List<String> earlier, String test, int seed, boolean passes) {
        return Boolean.valueOf(passes)
                .equals(runs.undisturbed(Stream.concat(earlier.stream(), Stream.of(test)).toList(), seed).get(test));
    }

    /** Returns the class in the name of a test. */
    public static String classOf(String name) {
        return name.split("#", 2)[0];
    }
}

package dev.detsim.runner.session;

import dev.detsim.runner.report.FailureCategory;
import dev.detsim.runner.report.HuntTable;
import dev.detsim.runner.verdict.Verdicts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the results of a flaky-test search by test class. */
public final class HuntResults {
    private final List<Map.Entry<Class<?>, HuntTable.Row>> failures = new ArrayList<>();
    private final Map<Class<?>, HuntTable.Worlds> runs = new LinkedHashMap<>();

    /** Adds the runs of a sweep. */
    public void addRuns(Class<?> type, HuntTable.Worlds more) {
        runs.merge(type, more, HuntTable.Worlds::and);
    }

    /**
     * Adds the failed tests of a sweep, unless they have failed before.
     *
     * @param names gives the name of a test from the subject's description of it
     * @param plain the tests that fail without simulation; empty if that run did not finish
     */
    public void addFailures(Class<?> type, Verdicts verdicts, Function<Record, String> names,
            Optional<Set<String>> plain) {
        verdicts.tests().forEach((id, test) -> {
            if (test.outcome().isFailed()) {
                add(type, new HuntTable.Row(names.apply(test.about()), test.run().seed(),
                        FailureCategory.of(test.run().failure().orElseThrow()).toString(), test.failed(),
                        verdicts.seeds(),
                        plain.map(failed -> failed.contains(id) ? "also fails" : "passes").orElse("timed out")));
            }
        });
    }

    private void add(Class<?> type, HuntTable.Row row) {
        if (failures.stream()
                .noneMatch(known -> known.getKey() == type && known.getValue().test().equals(row.test()))) {
            failures.add(Map.entry(type, row));
        }
    }

    /** Returns the text of the {@link HuntTable}. */
    public String table() {
        var named = new LinkedHashMap<String, HuntTable.Worlds>();
        runs.forEach((type, own) -> named.merge(name(type), own, HuntTable.Worlds::and));
        return HuntTable.of(named, failures.stream().map(row -> row.getValue().in(name(row.getKey()))).toList());
    }

    /** Returns the simple name of a class, unless another class has it too. */
    private String name(Class<?> type) {
        return runs.keySet().stream().filter(other -> other.getSimpleName().equals(type.getSimpleName())).count() > 1
                ? type.getName() : type.getSimpleName();
    }
}

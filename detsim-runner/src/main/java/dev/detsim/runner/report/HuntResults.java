package dev.detsim.runner.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the results of a flaky-test search by test class. */
public final class HuntResults {
    private final List<Map.Entry<Class<?>, HuntTable.Row>> failures = new ArrayList<>();
    private final Map<Class<?>, HuntTable.Worlds> runs = new LinkedHashMap<>();

    /** Adds the runs of a sweep. */
    public void addRuns(Class<?> type, HuntTable.Worlds more) {
        runs.merge(type, more, HuntTable.Worlds::and);
    }

    /** Adds a failed test, unless it has failed before. */
    public void addFailure(Class<?> type, HuntTable.Row row) {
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

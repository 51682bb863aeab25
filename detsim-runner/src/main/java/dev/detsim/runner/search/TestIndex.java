package dev.detsim.runner.search;

import dev.detsim.RunResult;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import org.opentest4j.TestAbortedException;

/** Translates between the IDs of a test framework and the names of an {@link OrderSearch}. Several IDs can have one name. */
public final class TestIndex {
    private final Map<String, String> nameById = new LinkedHashMap<>();

    /** Adds a test. The ID of its container, followed by a slash, is a prefix of its own. */
    public void add(String id, String name) {
        nameById.put(id, name);
    }

    /** Returns whether two IDs are equal, or one is that of a container of the other. */
    public static boolean areRelated(String one, String other) {
        return one.equals(other) || one.startsWith(other + "/") || other.startsWith(one + "/");
    }

    /** Returns the names of those tests whose IDs match. */
    public List<String> names(Predicate<String> ids) {
        return nameById.entrySet().stream().filter(test -> ids.test(test.getKey())).map(Map.Entry::getValue).distinct()
                .toList();
    }

    /** Returns the IDs of the tests with these names. */
    public List<String> ids(Collection<String> names) {
        return nameById.entrySet().stream().filter(test -> names.contains(test.getValue())).map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether each of the named tests has passed in a run. A skipped test counts as passed. If a container fails or is skipped, so are its tests. */
    public SequencedMap<String, Boolean> results(RunResult run, List<String> names) {
        var results = new LinkedHashMap<String, Boolean>();
        var selected = Set.copyOf(names);
        run.tests().forEach((id, verdict) -> {
            boolean hasPassed = verdict.failure().filter(thrown -> !(thrown instanceof TestAbortedException)).isEmpty();
            List<String> affected = nameById.containsKey(id) ? List.of(nameById.get(id))
                    : verdict.failure().isEmpty() ? List.of()
                            : names(test -> areRelated(id, test));
            affected.stream().filter(selected::contains)
                    .forEach(name -> results.merge(name, hasPassed, Boolean::logicalAnd));
        });
        return results;
    }
}

package dev.detsim.runner.search;

import dev.detsim.core.build.PerBuild;
import dev.detsim.runner.finding.BaselineEntry;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which calls of {@code Detsim.sometimes} a sweep must make true, even if no run reaches them. A call that several tests can reach may
 * be meant for only one of them, so it is due in the last of those tests, unless an earlier one has made it true.
 */
final class UnreachedConditions {
    /** The conditions that each passing test of this JVM has made true. */
    private static final Map<String, Set<String>> MET = PerBuild.map();

    private UnreachedConditions() {
    }

    /** Returns the conditions that the runs of a record must make true. */
    static List<String> due(TestRecord record) {
        var conditions = TestConditions.of(record.subject().type());
        var tests = passedTests(record, conditions);
        return tests.stream().flatMap(test -> conditions.reachableFrom(test).stream()).distinct()
                .filter(condition -> conditions.testsThatReach(condition).stream()
                        .allMatch(test -> tests.contains(test) || hasMissed(test, condition)))
                .toList();
    }

    private static boolean hasMissed(String test, String condition) {
        return Optional.ofNullable(MET.get(test)).filter(met -> !met.contains(condition)).isPresent();
    }

    /** Notes which conditions the runs of a record have made true. */
    static void note(TestRecord record, Tally tally) {
        var conditions = TestConditions.of(record.subject().type());
        var counted = tally.everCounted();
        var met = conditions.places().keySet().stream().filter(counted::contains).collect(Collectors.toSet());
        passedTests(record, conditions).forEach(test -> MET.put(test, met));
    }

    /** Leaves out a method with several sweeps, such as a parameterized simulation, because a later one may reach the call. */
    private static List<String> passedTests(TestRecord record, TestConditions conditions) {
        var subject = record.subject();
        if (conditions.places().isEmpty() || subject.isOverloaded()) {
            return List.of();
        }
        var hasPassed = new TreeMap<String, Boolean>();
        record.evidence().forEach((id, evidence) -> {
            var name = subject.isOrdinary()
                    ? evidence.about().flatMap(about -> subject.qualified(id, about)).map(BaselineEntry::method)
                    : subject.method().filter(_ -> id.equals(TestRecord.WHOLE))
                            .map(method -> subject.type().getName() + "." + method);
            name.ifPresent(test -> hasPassed.merge(test, evidence.passingSeed().isPresent(), Boolean::logicalAnd));
        });
        return hasPassed.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey)
                .filter(test -> !conditions.hasSeveralSweeps(test)).toList();
    }
}

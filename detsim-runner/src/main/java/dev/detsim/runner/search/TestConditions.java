package dev.detsim.runner.search;

import dev.detsim.runner.search.TestCalls.Member;
import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The calls of {@code Detsim.sometimes} in a test class, and the tests that can reach each. Classes around the test class and in it count as
 * its own. A condition has the name of its counter, and a test has the name {@code pkg.Class.method}. This class is thread-safe.
 */
final class TestConditions {
    /** The beginning of the name of a condition. */
    static final String PREFIX = "sometimes ";

    private static final ClassValue<TestConditions> BY_TEST = new ClassValue<>() {
        @Override
        protected TestConditions computeValue(Class<?> test) {
            return new TestConditions(test);
        }
    };

    private final TestCalls calls;
    private final Map<Member, Set<String>> byMethod = new LinkedHashMap<>();
    private final Map<String, StackTraceElement> places = new TreeMap<>();
    private final Map<String, Set<String>> byTest = new TreeMap<>();

    private TestConditions(Class<?> test) {
        calls = new TestCalls(test);
        calls.ownMethods().forEach(this::collect);
    }

    /** Returns the conditions of a test class. */
    static TestConditions of(Class<?> test) {
        return BY_TEST.get(test);
    }

    private void collect(Member method) {
        callsIn(method, Set.of("sometimes")).forEach((condition, place) -> {
            places.putIfAbsent(condition, place);
            byMethod.computeIfAbsent(method, _ -> new TreeSet<>()).add(condition);
        });
    }

    /** Returns the first place of each constant message that a method passes to some methods of {@code Detsim}, by the name of its counter. */
    static Map<String, StackTraceElement> callsIn(Member method, Set<String> called) {
        var found = new TreeMap<String, StackTraceElement>();
        int line = 0;
        String message = null;
        for (var element : method.code()) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof InvokeInstruction call && message != null
                    && called.stream().anyMatch(name -> isCall(call, "dev/detsim/api/Detsim", name))) {
                found.putIfAbsent(call.name().stringValue() + " " + message, method.at(line));
            }
            // At a label, another path can arrive with another message.
            if (element instanceof Instruction || element instanceof LabelTarget) {
                message = element instanceof ConstantInstruction constant
                        && constant.constantValue() instanceof String text ? text : null;
            }
        }
        return found;
    }

    private static boolean isCall(InvokeInstruction call, String owner, String name) {
        return call.owner().name().equalsString(owner) && call.name().equalsString(name);
    }

    /** Returns the place of each condition whose message is a constant. */
    public Map<String, StackTraceElement> places() {
        return Collections.unmodifiableMap(places);
    }

    /** Returns the conditions that a test can reach. */
    public synchronized Set<String> reachableFrom(String test) {
        return places.isEmpty() ? Set.of()
                : byTest.computeIfAbsent(test, _ -> calls.reachableFrom(test).stream()
                        .flatMap(method -> byMethod.getOrDefault(method, Set.of()).stream())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Returns the tests that can reach a condition. */
    public synchronized List<String> testsThatReach(String condition) {
        return calls.tests().stream().filter(test -> reachableFrom(test).contains(condition)).toList();
    }

    /** Returns whether a test may run {@code SeedSweep} more than once: in several places, or for several arguments. */
    public synchronized boolean hasSeveralSweeps(String test) {
        long sweeps = calls.reachableFrom(test).stream().flatMap(method -> method.code().stream())
                .filter(element -> element instanceof InvokeInstruction call
                        && isCall(call, "dev/detsim/runner/SeedSweep", "run"))
                .count();
        return sweeps > 1 || (sweeps == 1 && calls.methodsOf(test).anyMatch(method -> !method.name().equals("main")
                && method.model().methodTypeSymbol().parameterCount() > 0));
    }
}

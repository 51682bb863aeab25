package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The calls of the JDK that are scheduling points, as the file {@code points.txt} says, which describes itself. */
final class SharedCalls {
    /** Those of the product. */
    static final SharedCalls PRODUCT = new SharedCalls(RuleFile.read(SharedCalls.class, "points.txt"));
    private static final String EXCEPT = "except=";
    private final List<Line> lines = new ArrayList<>();

    /** When a call is a point. */
    enum When {
        ALWAYS, SHARED, MEMORY, NEVER
    }

    /** What is said of a class, or of all whose names begin so. */
    record Line(When when, String owner, Set<String> except) {
        boolean names(String className) {
            return owner.endsWith("*") ? className.startsWith(owner.substring(0, owner.length() - 1))
                    : className.equals(owner);
        }
    }

    SharedCalls(String text) {
        RuleFile.rules(text).forEach(this::add);
    }

    private void add(String line) {
        List<String> words = List.of(line.split(" +"));
        When when = When.valueOf(words.getFirst().toUpperCase(Locale.ROOT));
        boolean hasExceptions = words.getLast().startsWith(EXCEPT);
        Set<String> except = hasExceptions ? Set.of(words.getLast().substring(EXCEPT.length()).split(",")) : Set.of();
        words.subList(1, words.size() - (hasExceptions ? 1 : 0)).forEach(
                owner -> lines.add(new Line(when, owner, except)));
    }

    /** What is said, in order. */
    List<Line> lines() {
        return lines;
    }

    /** When a call of a method is a point; constructors are none. */
    When when(String owner, String method) {
        if (owner.startsWith("java/") && !method.equals("<init>")) {
            for (Line line : lines) {
                if (line.names(owner)) {
                    return line.except.contains(method) ? When.NEVER : line.when;
                }
            }
        }
        return When.NEVER;
    }
}

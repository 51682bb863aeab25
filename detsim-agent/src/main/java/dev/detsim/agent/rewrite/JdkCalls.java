package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The rules of {@code jdk-calls.txt}, which says which calls of JDK methods are scheduling points. Threads may share it. */
public final class JdkCalls {
    /** The rules that ship with the agent. */
    public static final JdkCalls PRODUCT = new JdkCalls(RuleFile.read(JdkCalls.class, "jdk-calls.txt"));
    private static final String METHODS = "methods=";
    private final List<Rule> rules = new ArrayList<>();
    /** The rules that match each class that was asked for. */
    private final Map<String, List<Rule>> ofClasses = new ConcurrentHashMap<>();

    /** When a call is a scheduling point. The file explains each kind. */
    public enum Kind {
        ALWAYS, FREQUENT, RELEASE, RARE, PLAIN, OBJECT, NEVER
    }

    /** One line of the file. It applies to all methods if {@code methods} is empty. */
    private record Rule(Kind kind, List<String> classes, List<String> methods) {
    }

    JdkCalls(String text) {
        RuleFile.rules(text).forEach(this::add);
    }

    private void add(String line) {
        List<String> words = List.of(line.split(" +"));
        boolean hasMethods = words.getLast().startsWith(METHODS);
        rules.add(new Rule(Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT)),
                words.subList(1, words.size() - (hasMethods ? 1 : 0)),
                hasMethods ? List.of(words.getLast().substring(METHODS.length()).split(",")) : List.of()));
    }

    /** Returns the kind of a call, given the internal name of a JDK class and the name of the method. */
    public Kind ofCall(String className, String method) {
        for (Rule rule : rulesOf(className)) {
            if (rule.methods.isEmpty() || matches(rule.methods, method)) {
                return rule.kind;
            }
        }
        return Kind.NEVER;
    }

    /** Returns the kind of the objects of a JDK class: that of the methods which no rule names. */
    public Kind ofClass(String className) {
        return ofCall(className, "");
    }

    private List<Rule> rulesOf(String className) {
        return ofClasses.computeIfAbsent(className,
                _ -> rules.stream().filter(rule -> matches(rule.classes, className)).toList());
    }

    /** Returns whether a name matches one of the patterns, each of which may begin or end with a star. */
    static boolean matches(List<String> patterns, String name) {
        for (String pattern : patterns) {
            int length = pattern.length() - 1;
            if (pattern.endsWith("*") ? name.regionMatches(0, pattern, 0, length)
                    : pattern.startsWith("*") ? name.regionMatches(name.length() - length, pattern, 1, length)
                            : name.equals(pattern)) {
                return true;
            }
        }
        return false;
    }
}

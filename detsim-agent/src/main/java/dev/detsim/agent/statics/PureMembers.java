package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.RuleFile;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The members of the JDK that give the same immutable value in every process, and the like: the file {@code pure.txt}.
 */
final class PureMembers {
    /** The list of the product. */
    static final PureMembers PRODUCT = load("pure.txt");

    private final Set<String> made = new HashSet<>();
    private final Set<String> read = new HashSet<>();
    private final Set<String> called = new HashSet<>();
    private final Set<String> not = new HashSet<>();

    private PureMembers(List<String> lines) {
        for (String line : lines) {
            add(line.trim().split("\\s+"));
        }
    }

    static PureMembers load(String resource) {
        return new PureMembers(RuleFile.rules(RuleFile.read(PureMembers.class, resource)));
    }

    private void add(String[] words) {
        Set<String> set = switch (words[0]) {
            case "new" -> made;
            case "read" -> read;
            case "call" -> called;
            case "not" -> not;
            default -> throw new IllegalStateException(
                    "pure.txt: [" + words[0] + "] is not a keyword; expected new, read, call or not");
        };
        for (int i = 1; i < words.length; i++) {
            set.add(words[i]);
        }
    }

    static boolean isJdk(String className) {
        return JdkPackages.contains(className);
    }

    boolean isPureToMake(String type) {
        return made.contains(type);
    }

    boolean isPureToRead(String owner) {
        return read.contains(owner);
    }

    boolean isPureToCall(String owner, String name, String descriptor) {
        String member = owner + "." + name;
        return (called.contains(owner) || called.contains(member)) && !not.contains(member)
                && !not.contains(member + descriptor);
    }
}

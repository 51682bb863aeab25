package dev.detsim.ci;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the test methods of a top-level class in its formatted source. It is independent of JUnit's discovery, so it notices tests that the
 * build has left out. It ignores nested classes, which are samples that other tests run.
 */
final class TestMethods {
    private static final Pattern CLASS = Pattern.compile("(public |final )*class .*");
    private static final Pattern MEMBER = Pattern.compile(" {4}[a-zA-Z<].*");
    private static final Pattern METHOD = Pattern.compile("^[^=(]* (\\w+)\\(");
    private static final Pattern ANNOTATION = Pattern.compile("( {4})?@.*");
    private static final Pattern TEST = Pattern
            .compile("@([a-z]\\w*\\.)*((?!LongTest)\\w*Test|TestFactory|TestTemplate|Simulation|Property|Example)\\b");

    private TestMethods() {
    }

    /** Returns the tier of each test method, by its name. The tier of the module is the lowest that a method can have. */
    static Map<String, Tier> in(String source, Tier ofModule) {
        var methods = new TreeMap<String, Tier>();
        var annotations = new StringBuilder();
        Tier ofClass = null;
        for (String line : withoutTextBlocks(source).lines().toList()) {
            if (ANNOTATION.matcher(line).matches()) {
                annotations.append(line).append('\n');
            } else if (CLASS.matcher(line).matches()) {
                ofClass = ofModule.max(tier(annotations.toString()));
                annotations.setLength(0);
            } else if (ofClass != null && MEMBER.matcher(line).matches()) {
                var method = METHOD.matcher(line);
                if (method.find() && TEST.matcher(annotations).find()) {
                    methods.put(method.group(1), ofClass.max(tier(annotations.toString())));
                }
                annotations.setLength(0);
            }
        }
        return methods;
    }

    private static Tier tier(String annotations) {
        if (annotations.contains("@LongTest")) {
            return Tier.LONG;
        }
        return annotations.contains("Tag(\"slow\")") ? Tier.SLOW : Tier.FAST;
    }

    private static String withoutTextBlocks(String source) {
        return source.replaceAll("(?s)\"\"\"\\R.*?(?<!\\\\)\"\"\"", "\"\"");
    }
}

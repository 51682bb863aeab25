package dev.detsim.junit.suite;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;

/**
 * The method that a unique id names, whatever of it the id is about.
 *
 * @param type the name of the class that has it, which may be nested in the one that runs
 * @param name its name; {@code *} if the id is that of a class
 */
record TestMethod(String type, String name) {
    static final String JUPITER = "junit-jupiter";
    static final String VINTAGE = "junit-vintage";
    static final String TESTNG = "testng";
    private static final String ANY = "*";
    /**
     * The name, and the types of the parameters. In ids of JUnit 4 the class follows instead; what a runner calls the parameters precedes
     * that, and a number tells tests of one name apart.
     */
    private static final Pattern SIGNATURE = Pattern.compile("(?s)([^\\[]+)(\\[.*)?\\([^(]*\\)(\\[\\d+])?");

    /** Returns whether the engine of a node puts the names of Java methods into its IDs. */
    static boolean canRead(UniqueId id) {
        return List.of(JUPITER, VINTAGE, TESTNG).contains(TestTree.engineOf(id));
    }

    /** Returns the method that a discovered test has as its source, or else its display name without a class. */
    static TestMethod of(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource source
                ? new TestMethod(source.getClassName(), source.getMethodName())
                : new TestMethod("", test.getDisplayName());
    }

    /** Follows an id of Jupiter's or JUnit 4's engine from the top-level class to the method. */
    static TestMethod of(Class<?> top, String id) {
        var type = top;
        var parsed = UniqueId.parse(id);
        for (var segment : canRead(parsed) ? parsed.getSegments() : List.<UniqueId.Segment>of()) {
            var signature = SIGNATURE.matcher(segment.getValue());
            if (segment.getType().matches("class(-template)?|runner") && !segment.getValue().equals(type.getName())) {
                type = ReflectionSupport.tryToLoadClass(segment.getValue(), top.getClassLoader()).toOptional()
                        .orElse(type);
            } else if (segment.getType().matches("nested-class(-template)?")) {
                type = nested(type, segment.getValue());
            } else if (signature.matches()) {
                return new TestMethod(type.getName(), signature.group(1));
            }
        }
        return new TestMethod(type.getName(), ANY);
    }

    private static Class<?> nested(Class<?> outer, String name) {
        return ReflectionSupport.findNestedClasses(outer, type -> type.getSimpleName().equals(name)).getFirst();
    }
}
